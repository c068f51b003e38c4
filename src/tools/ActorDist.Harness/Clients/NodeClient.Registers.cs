using System.Globalization;
using System.Text;
using ActorDist.Client;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Harness.Clients;

internal sealed partial class NodeClient
{
    /// <summary>Runs one operation on a register. The reply is valid only if the outcome is ok.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request as malformed.</exception>
    public async Task<(OperationOutcome Outcome, RegisterReply Reply)> RegisterAsync(
        string name, RegisterCommand command, CancellationToken cancellation, string? idempotencyKey = null)
    {
        var call = CallOf(name, command).WithHeader(CallKey.Header, idempotencyKey);
        if (command.IfVersion is { } version)
            call = Registers.IfVersion(call, version);

        var reply = await SendAsync(call, StoreTimeout, cancellation);
        return reply.Outcome == Outcome.Decided
            ? (OperationOutcome.Ok, ReplyOf(command.Function, reply.Demand(At(call.Route), 404, 409, 412)))
            : (reply.Known(isRead: !call.IsWrite), default);
    }

    /// <summary>Reads a replica's local copy without a quorum. A node that is not a replica asks the replicas.</summary>
    /// <returns>The value (null if absent) and its maximum age (null if unknown), or null if the read failed.</returns>
    public async Task<(string? Value, TimeSpan? Age)?> GetStaleAsync(string name, CancellationToken cancellation)
    {
        var call = Call.Get($"{Registers.Route(name)}?read=stale");
        var reply = await SendAsync(call, StoreTimeout, cancellation);
        if (reply.Outcome != Outcome.Decided)
            return null;

        TimeSpan? age = reply.Headers.TryGetValue("Register-Age-Ms", out var milliseconds)
            ? TimeSpan.FromMilliseconds(long.Parse(milliseconds, CultureInfo.InvariantCulture))
            : null;
        return (reply.Demand(At(call.Route), 404).IsDone ? reply.BodyText : null, age);
    }

    /// <summary>Runs one transaction.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request as malformed.</exception>
    public async Task<TransactionReply> TransactAsync(Transaction transaction, CancellationToken cancellation)
    {
        var call = Transactions.CallOf(transaction);
        var reply = await SendAsync(call, StoreTimeout, cancellation);
        if (reply.Outcome != Outcome.Decided || !reply.Demand(At(call.Route), 409, 412, 413, 422).IsDone)
            return new TransactionReply(reply.Known(isRead: !call.IsWrite), []) { Error = reply.Error, IsOutdated = reply.Status == 412 };

        var steps = Transactions.AnswerOf(transaction, reply).Steps;
        return new TransactionReply(OperationOutcome.Ok, steps) { Timestamp = (long?)reply.Json["timestamp"] };
    }

    private static Call CallOf(string name, RegisterCommand command)
    {
        var route = Registers.Route(name);
        return command.Function switch
        {
            RegisterFunction.Get => Call.Get(route),
            RegisterFunction.Put => Call.Put(route, Encoding.UTF8.GetBytes(command.Value!)),
            RegisterFunction.CompareAndSwap => Call.Post($"{route}/cas", NodeHttp.Fields(new { command.Expected, command.Value })),
            RegisterFunction.Increment => Registers.Increment(name, command.Amount),
            RegisterFunction.Append => new Call(HttpMethod.Post, $"{route}/append") { Body = Encoding.UTF8.GetBytes(command.Value!) },
            _ => Call.Delete(route),
        };
    }

    private static RegisterReply ReplyOf(RegisterFunction function, Reply reply)
    {
        long? version = reply.Headers.ContainsKey("ETag") ? Registers.VersionOf(reply) : null;
        return reply.Status switch
        {
            404 => new RegisterReply(RegisterStatus.NotFound),
            409 => new RegisterReply(RegisterStatus.NotANumber, Version: version),
            412 when function == RegisterFunction.CompareAndSwap => new RegisterReply(RegisterStatus.ValueMismatch, Version: version),
            412 => new RegisterReply(RegisterStatus.VersionMismatch, Version: version),
            _ when function == RegisterFunction.Get => new RegisterReply(RegisterStatus.Ok, reply.BodyText, Version: version),
            _ => new RegisterReply(RegisterStatus.Ok, Number: (long?)(reply.Json["value"] ?? reply.Json["length"]), Version: version),
        };
    }
}
