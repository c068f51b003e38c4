using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Cluster.Tracing;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Akka.DistributedData.Internal;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Reads and writes DistributedData at a level that is counted over the replica set. Akka's own levels accept any member's reply. So a
/// command runs locally, and this class exchanges the state with the replicators of the replicas. The results are Akka's usual replies.
/// </summary>
/// <remarks>The methods throw <see cref="AskTimeoutException"/> if this node's replicator does not answer.</remarks>
/// <param name="system">The actor system.</param>
/// <param name="timeout">How long the other replicas may take.</param>
internal sealed class CrdtReplicator(ActorSystem system, TimeSpan timeout)
{
    private static readonly TimeSpan LocalGrace = TimeSpan.FromSeconds(5);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly ReplicaMembership _replicas = ReplicaMembership.Get(system);
    private readonly SlowNodes _slowNodes = SlowNodes.Get(system);
    private readonly SystemTraces _traces = SystemTraces.Get(system);
    private readonly string _role = system.Settings.Config.GetString("akka.cluster.distributed-data.role") ?? "";

    private IActorRef Local => field ??= DistributedData.Get(system).Replicator;

    /// <summary>Updates a key. <paramref name="modify"/> gets null if the key is new.</summary>
    public async Task<object> UpdateAsync(
        string id, Func<IReplicatedData?, IReplicatedData> modify, CrdtLevel level, CancellationToken cancellation, bool sendsState = false)
    {
        var key = new ReplicatorKey(id);
        if (level == CrdtLevel.Local)
            return await AskLocalAsync(new Update(key, WriteLocal.Instance, modify), cancellation);

        // Replicate as soon as the update is applied in memory, so that the other replicas write while this node waits for its disk.
        var applied = new TaskCompletionSource<IReplicatedDelta?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var stored = AskLocalAsync(new Update(key, WriteLocal.Instance, Modify), cancellation);
        await Task.WhenAny(applied.Task, stored);
        var isConfirmed = applied.Task.IsCompleted && await WriteAsync(id, await applied.Task, level, cancellation);
        var reply = await stored;
        return reply is UpdateSuccess && !isConfirmed ? new UpdateTimeout(key, request: null) : reply;

        IReplicatedData Modify(IReplicatedData? state)
        {
            var next = modify(state);
            applied.SetResult(!sendsState && next is IDeltaReplicatedData { Delta: { } delta and not IRequireCausualDeliveryOfDeltas } ? delta : null);
            return next;
        }
    }

    public async Task<object> DeleteAsync(string id, CrdtLevel level, CancellationToken cancellation)
    {
        var key = new ReplicatorKey(id);
        var reply = await AskLocalAsync(new Delete(key, WriteLocal.Instance), cancellation);
        return reply is not DeleteSuccess || level == CrdtLevel.Local || await WriteAsync(id, delta: null, level, cancellation)
            ? reply
            : new ReplicationDeleteFailure(key);
    }

    public async Task<object> GetAsync(string id, CrdtLevel level, CancellationToken cancellation) =>
        level == CrdtLevel.Local || await GatherAsync(level, (peer, token) => FetchAsync(id, peer, token), cancellation)
            ? await AskLocalAsync(new Get(new ReplicatorKey(id), ReadLocal.Instance), cancellation)
            : new GetFailure(new ReplicatorKey(id), request: null);

    /// <summary>Merges a peer's state into this node's. Returns false if the peer does not answer.</summary>
    public async Task<bool> FetchAsync(string id, Address peer, CancellationToken cancellation)
    {
        if (await AskPeerAsync(peer, ReplicatorWire.Read(id, _cluster.SelfUniqueAddress), cancellation) is not { } reply)
            return false;
        if (ReplicatorWire.ResultOf(reply) is { } envelope)
            await AskLocalAsync(ReplicatorWire.ReadRepair(id, envelope), cancellation);
        return true;
    }

    /// <summary>This node's state with its pruning markers, or null.</summary>
    public async Task<DataEnvelope?> EnvelopeAsync(string id, CancellationToken cancellation) =>
        ReplicatorWire.ResultOf(await AskLocalAsync(ReplicatorWire.Read(id, from: null), cancellation));

    /// <summary>Sends a delta, or else this node's whole state. Returns whether the level has confirmed it.</summary>
    public async Task<bool> WriteAsync(string id, IReplicatedDelta? delta, CrdtLevel level, CancellationToken cancellation)
    {
        if (await EnvelopeAsync(id, cancellation) is not { } state)
            return false;
        var write = ReplicatorWire.Write(id, delta is null ? state : ReplicatorWire.WithData(state, delta), _cluster.SelfUniqueAddress);
        return await GatherAsync(level, WriteToAsync, cancellation);

        async Task<bool> WriteToAsync(Address peer, CancellationToken token)
        {
            _traces.Active?.Sent(peer.ToString(), new TracedMessage(SystemTraces.CrdtSubject(id), id, "write", ExpectsReply: true));
            if (await AskPeerAsync(peer, write, token) is not { } reply || !ReplicatorWire.IsWriteAck(reply))
                return false;
            _traces.Active?.Received(peer.ToString(), new TracedMessage("", id, "ack"));
            return true;
        }
    }

    /// <summary>Asks just enough peers for the level. After a tenth of the timeout it asks all that have not confirmed, with backoff.</summary>
    public async Task<bool> GatherAsync(CrdtLevel level, Func<Address, CancellationToken, Task<bool>> ask, CancellationToken cancellation)
    {
        _slowNodes.NoteOperation();
        HashSet<UniqueAddress> confirmed = [_cluster.SelfUniqueAddress];
        List<Task> pending = [];
        using var timers = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        for (var round = 1; round <= 4 && !IsReached(level, confirmed); round++)
        {
            HashSet<UniqueAddress> asked = [.. confirmed];
            foreach (var peer in Peers(level))
            {
                if ((round > 1 || !IsReached(level, asked)) && asked.Add(peer))
                    pending.Add(ConfirmAsync(peer));
            }

            // The four rounds wait 10%, 20%, 30% and 40% of the timeout.
            var retry = Task.Delay(timeout * round / 10, timers.Token);
            while (!IsReached(level, confirmed) && await Task.WhenAny([.. pending, retry]) is Task<UniqueAddress?> reply)
            {
                pending.Remove(reply);
                if (await reply is { } peer)
                    confirmed.Add(peer);
            }

            cancellation.ThrowIfCancellationRequested();
        }

        await timers.CancelAsync();
        return IsReached(level, confirmed);

        async Task<UniqueAddress?> ConfirmAsync(UniqueAddress peer) => await ask(peer.Address, cancellation) ? peer : null;
    }

    /// <summary>The members to ask: reachable ones first, and slow ones last among those.</summary>
    private IEnumerable<UniqueAddress> Peers(CrdtLevel level)
    {
        var reachable = Reachable().ToHashSet();
        var replicas = _replicas.Current?.Members ?? Members();
        var peers = level == CrdtLevel.All ? replicas.Union(reachable) : replicas;
        var slow = _slowNodes.Current.Addresses;
        return peers.Shuffle().OrderByDescending(reachable.Contains).ThenBy(peer => slow.Contains(peer.Address));
    }

    /// <summary>
    /// Whether the confirmations satisfy the level. <c>all</c> also requires the reachable members outside the replica set, because they
    /// serve local reads.
    /// </summary>
    private bool IsReached(CrdtLevel level, HashSet<UniqueAddress> confirmed) => (_replicas.Current, level) switch
    {
        ({ } replicas, CrdtLevel.All) => replicas.IsAll(confirmed) && confirmed.IsSupersetOf(Reachable()),
        ({ } replicas, _) => replicas.IsMajority(confirmed),
        (null, CrdtLevel.All) => confirmed.IsSupersetOf(Members()),
        _ => Members().Count(confirmed.Contains) > Members().Count() / 2,
    };

    /// <summary>The members that have fully joined and replicate CRDTs. A cluster without registers uses them as its replica set.</summary>
    private IEnumerable<UniqueAddress> Members() => _cluster.State.Members
        .Where(member => member.Status is not (MemberStatus.Joining or MemberStatus.WeaklyUp) && Replicates(member))
        .Select(member => member.UniqueAddress);

    private IEnumerable<UniqueAddress> Reachable() => _cluster.State.Members
        .Where(member => member.Status == MemberStatus.Up && !_cluster.State.Unreachable.Contains(member) && Replicates(member))
        .Select(member => member.UniqueAddress);

    private bool Replicates(Member member) => _role.Length == 0 || member.HasRole(_role);

    private Task<object> AskLocalAsync(object message, CancellationToken cancellation) =>
        Local.Ask<object>(message, timeout + LocalGrace, cancellation);

    private async Task<object?> AskPeerAsync(Address peer, object message, CancellationToken cancellation)
    {
        try
        {
            return await system.ActorSelection(new RootActorPath(peer) / Local.Path.Elements).Ask<object>(message, timeout, cancellation);
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }
}
