using ActorDist.Client;
using ActorDist.Core.Transactions;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>
/// An interactive transaction. Each request carries the read set so far, and the commit carries the buffered writes. Without isolation,
/// writes apply immediately.
/// </summary>
internal sealed class OpenTransaction(Interleaving told, string name, NodeClient client)
{
    private readonly SortedDictionary<string, StepAnswer> _read = new(StringComparer.Ordinal);
    private readonly List<Step> _writes = [];

    /// <summary>Reads a register (0 if missing). Returns null and resets the transaction if an earlier read is outdated.</summary>
    public async Task<long?> ReadAsync(string register)
    {
        var reply = await SendAsync(Step.Get(told.Register(register)));
        if (reply.IsOutdated)
        {
            Say($"reads {register}: refused, a value that it read earlier has changed");
            _read.Clear();
            _writes.Clear();
            return null;
        }

        var found = reply.Steps[0];
        _read[found.Register] = found;
        var value = Interleaving.Number(found);
        Say($"reads {register} = {value}");
        return value;
    }

    /// <summary>Buffers a write until commit, or applies it immediately if there is no isolation.</summary>
    public async Task WriteAsync(string register, long value)
    {
        var write = Step.Put(told.Register(register), Interleaving.Text(value));
        if (told.Level == Isolation.None)
            await SendAsync(write);
        else
            _writes.Add(write);
        Say($"{register} := {value}");
    }

    /// <summary>Commits. Returns false on a conflict.</summary>
    public async Task<bool> CommitAsync()
    {
        var reply = _writes.Count == 0 ? null : await SendAsync([.. _writes]);
        var isDone = reply is not { IsOutdated: true };
        Say(isDone ? "commits" : "refused: a value that it read has changed");
        return isDone;
    }

    /// <summary>Commits, and reads a register in the same request.</summary>
    public async Task<long> CommitAndReadAsync(string register)
    {
        var reply = await SendAsync([.. _writes, Step.Get(told.Register(register))]);
        var value = Interleaving.Number(reply.Steps[^1]);
        Say($"reads {register} = {value} and commits");
        return value;
    }

    private async Task<TransactionReply> SendAsync(params Step[] steps)
    {
        var reply = await client.TransactAsync(
            new Transaction { Then = steps, Read = [.. _read.Values], Isolation = told.Level.Name() }, CancellationToken.None);
        return reply.Outcome == OperationOutcome.Ok || reply.IsOutdated ? reply : throw new ClusterException($"{name} got no answer: {reply.Error}");
    }

    private void Say(string what) => told.Say(name, what);
}
