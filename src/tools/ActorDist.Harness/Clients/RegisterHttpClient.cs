using System.Globalization;
using System.Text;
using ActorDist.Client;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Harness.Clients;

/// <summary>An HTTP client for a node's registers. It reports each operation as ok, failed or unknown.</summary>
internal sealed class RegisterHttpClient(Uri node, TimeSpan patience)
{
    /// <summary>Runs one operation. The reply is valid only if the outcome is ok.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request as malformed.</exception>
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

    /// <summary>Reads a replica's local copy without a quorum. A node that is not a replica asks the replicas.</summary>
    /// <returns>The value (null if absent) and its maximum age (null if unknown), or null if the read failed.</returns>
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
