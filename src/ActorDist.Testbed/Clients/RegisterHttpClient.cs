using System.Globalization;
using System.Text;
using ActorDist.Client;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Testbed.Clients;

/// <summary>Does operations on registers through a node's HTTP and says what is known of their outcome.</summary>
/// <param name="node">The base of the node's routes.</param>
/// <param name="patience">How long an answer is waited for.</param>
internal sealed class RegisterHttpClient(Uri node, TimeSpan patience)
{
    /// <summary>Does one operation.</summary>
    /// <param name="name">The register's name.</param>
    /// <param name="command">What is asked.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="idempotencyKey">Null for none.</param>
    /// <returns>Whether it was done, certainly not done, or neither is known; and the reply if it was done.</returns>
    /// <exception cref="HttpRequestException">The node took it for malformed: an error of the caller.</exception>
    public async Task<(OperationOutcome Outcome, RegisterReply Reply)> DoAsync(
        string name, RegisterCommand command, CancellationToken cancellation, string? idempotencyKey = null)
    {
        var at = At(name);
        (HttpMethod Method, string Route, HttpContent? Body) ask = command.Function switch
        {
            RegisterFunction.Get => (HttpMethod.Get, "", null),
            RegisterFunction.Put => (HttpMethod.Put, "", Bytes(command.Value!)),
            RegisterFunction.CompareAndSwap => (HttpMethod.Post, "/cas", NodeHttp.Json(new { command.Expected, command.Value })),
            RegisterFunction.Increment => (HttpMethod.Post, "/increment", NodeHttp.Json(new { Delta = command.Amount })),
            RegisterFunction.Append => (HttpMethod.Post, "/append", Bytes(command.Value!)),
            _ => (HttpMethod.Delete, "", null),
        };
        var reply = await NodeHttp.SendAsync(
            ask.Method, new Uri(at + ask.Route), ask.Body, patience, cancellation,
            ("Idempotency-Key", idempotencyKey),
            ("If-None-Match", command.IfVersion is 0 ? "*" : null),
            ("If-Match", command.IfVersion is { } version and not 0 ? string.Create(CultureInfo.InvariantCulture, $"\"{version}\"") : null));
        return reply.Outcome == Outcome.Decided
            ? (OperationOutcome.Ok, Read(command.Function, reply.Demand(at, 404, 409, 412)))
            : (reply.Known(isRead: command.Function == RegisterFunction.Get), default);
    }

    /// <summary>Reads a replica's own copy, for which it waits for nobody; a node that is none asks them.</summary>
    /// <param name="name">The register's name.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The value, null for none, and how old the node says it may be, null where it cannot say; null for no answer.</returns>
    public async Task<(string? Value, TimeSpan? Age)?> GetStaleAsync(string name, CancellationToken cancellation)
    {
        var at = new Uri(At(name) + "?read=stale");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, patience, cancellation);
        if (reply.Outcome != Outcome.Decided)
            return null;
        TimeSpan? age = reply.Headers.TryGetValue("Register-Age-Ms", out var said) ? TimeSpan.FromMilliseconds(long.Parse(said, CultureInfo.InvariantCulture)) : null;
        return (reply.Demand(at, 404).IsDone ? reply.BodyText : null, age);
    }

    private static RegisterReply Read(RegisterFunction function, Reply reply)
    {
        var version = reply.Headers.TryGetValue("ETag", out var tag) ? long.Parse(tag.Trim('"'), CultureInfo.InvariantCulture) : (long?)null;
        return reply.Status switch
        {
            404 => new RegisterReply(RegisterStatus.NotFound),
            409 => new RegisterReply(RegisterStatus.NotANumber, Version: version),
            412 => new RegisterReply(function == RegisterFunction.CompareAndSwap ? RegisterStatus.ValueMismatch : RegisterStatus.VersionMismatch, Version: version),
            _ when function == RegisterFunction.Get => new RegisterReply(RegisterStatus.Ok, reply.BodyText, Version: version),
            _ => new RegisterReply(RegisterStatus.Ok, Number: (long?)(reply.Json["value"] ?? reply.Json["length"]), Version: version),
        };
    }

    private static ByteArrayContent Bytes(string value) => new(Encoding.UTF8.GetBytes(value));

    private Uri At(string name) => new(node, $"v1/registers/{Uri.EscapeDataString(name)}");
}
