using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using static ActorDist.Cluster.Crdts.Operations.ForwardedRequests;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;
using Kind = ActorDist.Cluster.Crdts.Operations.Schema.ForwardedRequest.Types.Kind;
using VectorClock = ActorDist.Core.Clocks.VectorClock;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// Reads operation-based CRDTs at a level. Their states cannot be merged, so it asks the replicas which operations they
/// have delivered, and waits until the broadcast has brought those.
/// </summary>
internal sealed class OperationCatchUp(ActorSystem system, CrdtSettings settings)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly ReplicaMembership _replicas = ReplicaMembership.Get(system);
    private readonly CrdtReplicator _quorums = new(system, settings.Timeout);

    /// <summary>Reads <paramref name="source"/> once it shows every operation that the replicas of a level have delivered.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT does not exist or was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered, or the operations did not arrive in time.</exception>
    public async Task<Shown> ReadAsync(CrdtName name, CrdtLevel level, IOperationCrdts source, CancellationToken cancellation)
    {
        var answers = await AskPeersAsync(name, level, cancellation);
        var required = answers.Aggregate(VectorClock.Empty, (clock, answer) => clock.Merge(answer.Delivered));
        var shown = await ShowAfterAsync(name, source, required, settings.Timeout, cancellation);
        if (WhyBehind(name, shown, required) is { } cause)
            throw new CrdtUnansweredException(cause) { WeakerLevel = "local" };
        if (shown.IsMissing && !answers.Any(answer => answer.Exists))
            throw new CrdtRefusedException(CrdtRefusal.NotFound, $"there is no {name}");
        return shown;
    }

    /// <summary>Checks that a majority answers and knows of no deletion. It waits for no operation.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered.</exception>
    public Task RequireNotDeletedAsync(CrdtName name, CancellationToken cancellation) =>
        AskPeersAsync(name, CrdtLevel.Majority, cancellation);

    /// <summary>Creates a CRDT on the peers of a level, since an empty one has no operation to broadcast.</summary>
    /// <returns>Whether enough of them confirmed it.</returns>
    public Task<bool> CreateOnPeersAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => GatherAsync(
        level,
        async (peer, token) => await SendAsync(peer, Kind.Create, name, token) is { Body.HasError: false },
        cancellation);

    /// <summary>Waits until <paramref name="source"/> shows every operation of one replica. Returns false if that fails.</summary>
    public async Task<bool> TryFollowAsync(CrdtName name, UniqueAddress replica, IOperationCrdts source, CancellationToken cancellation)
    {
        if (await AskAsync(replica.Address, name, cancellation) is not { Delivered: var required })
            return false;
        try
        {
            var shown = await ShowAfterAsync(name, source, required, settings.Timeout, cancellation);
            return WhyBehind(name, shown, required) is null;
        }
        catch (Exception failure) when (failure is CrdtRefusedException or CrdtUnansweredException)
        {
            // The caller's next step, the majority read, reports a deletion or a node that cannot read.
            return false;
        }
    }

    /// <summary>Reads a CRDT once it includes the required operations, or when waiting cannot help any longer.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">The CRDT cannot be read.</exception>
    public static async Task<Shown> ShowAfterAsync(
        CrdtName name, IOperationCrdts source, VectorClock required, TimeSpan timeout, CancellationToken cancellation)
    {
        // The first read does not count, because a forwarded one can spend the whole timeout on a silent replica before it tries the next.
        var shown = await ShowOrEmptyAsync(name, source, cancellation);
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            if (shown.Delivered.Descends(required) || Stopwatch.GetElapsedTime(start) >= timeout)
                return shown;
            await Task.Delay(PollInterval, cancellation);
            shown = await ShowOrEmptyAsync(name, source, cancellation);
        }
    }

    /// <summary>Says why a state may lack some of the required operations. Returns null if it has them all.</summary>
    public static string? WhyBehind(CrdtName name, Shown shown, VectorClock required) =>
        shown.Delivered.Descends(required) ? null : $"the latest operations of {name} did not reach this node in time";

    private static async Task<Shown> ShowOrEmptyAsync(CrdtName name, IOperationCrdts source, CancellationToken cancellation)
    {
        try
        {
            return await source.ShowAsync(name, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            return new Shown(((OperationType)name.Type).EmptyValue(), [], VectorClock.Empty) { IsMissing = true };
        }
    }

    private async Task<IReadOnlyList<Answer>> AskPeersAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        ConcurrentQueue<Answer> answers = [];
        var isReached = await GatherAsync(level, CollectAsync, cancellation);
        if (answers.Any(answer => answer.IsDeleted))
            throw CrdtRefusedException.Deleted(name);
        if (!isReached)
            throw CrdtUnansweredException.NotRead(name.ToString(), level);
        return [.. answers];

        async Task<bool> CollectAsync(Address peer, CancellationToken token)
        {
            if (await AskAsync(peer, name, token) is not { } answer)
                return false;
            answers.Enqueue(answer);
            return true;
        }
    }

    /// <summary>Skips the members outside the replica set, which keep no operation-based CRDTs.</summary>
    private Task<bool> GatherAsync(CrdtLevel level, Func<Address, CancellationToken, Task<bool>> ask, CancellationToken cancellation)
    {
        return _quorums.GatherAsync(level, (peer, token) => IsReplica(peer) ? ask(peer, token) : Task.FromResult(true), cancellation);

        bool IsReplica(Address peer) => _replicas.Current is not { } quorum || quorum.Members.Any(member => member.Address.Equals(peer));
    }

    /// <summary>Returns null if the replica is silent or cannot serve the CRDT.</summary>
    private async Task<Answer?> AskAsync(Address replica, CrdtName name, CancellationToken cancellation)
    {
        if (await SendAsync(replica, Kind.Show, name, cancellation) is not { } reply)
            return null;
        if (reply.Body.HasRefusal)
            return new Answer(VectorClock.Empty, Exists: false, IsDeleted: (CrdtRefusal)reply.Body.Refusal == CrdtRefusal.Conflict);
        return reply.Delivered is { } delivered ? new Answer(delivered, Exists: true, IsDeleted: false) : null;
    }

    private Task<Reply?> SendAsync(Address replica, Kind kind, CrdtName name, CancellationToken cancellation)
    {
        var request = new Schema.ForwardedRequest { Kind = kind, Type = name.Type.Name, Name = name.Name };
        return ForwardedRequests.AskAsync(system, replica, request, settings.Timeout, cancellation);
    }

    private sealed record Answer(VectorClock Delivered, bool Exists, bool IsDeleted);
}
