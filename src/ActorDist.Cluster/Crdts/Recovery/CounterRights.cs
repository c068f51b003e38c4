using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts.Counters;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>
/// Transfers a bounded counter's rights from this node's earlier incarnations to the current one. Only one node inherits from an
/// incarnation: the member at the same address or, failing that, the node that uses its data directory.
/// </summary>
internal sealed class CounterRights
{
    public const string TypeName = "bounded-counter";

    private const int AdmissionPolls = 40;
    private static readonly TimeSpan AdmissionInterval = TimeSpan.FromMilliseconds(50);

    private readonly Akka.Cluster.Cluster _cluster;
    private readonly CrdtReplicator _replicas;
    private readonly Origin _self;
    private readonly ILookup<Origin, Address> _earlier;
    private readonly RightsMemory _memory;
    private readonly ReplicaEngine? _engine;
    private readonly ReplicaId _disk;
    private readonly bool _writesBehind;

    /// <summary>A host without registers has no engine and no options, and one that never returns needs no memory.</summary>
    public CounterRights(
        ActorSystem system, CrdtSettings settings, RightsMemory? memory = null, ReplicaEngine? engine = null, EngineOptions? options = null)
    {
        _cluster = Akka.Cluster.Cluster.Get(system);
        _replicas = new CrdtReplicator(system, settings.Timeout);
        _self = NodeOrigin.Of(_cluster.SelfUniqueAddress);
        _earlier = DiskStarts.Record(system.NodeStorage(), _cluster.SelfUniqueAddress).ToLookup(NodeOrigin.Of, start => start.Address);
        _engine = engine;
        _disk = options?.Self ?? default;
        _writesBehind = system.Settings.Config.GetBoolean("akka.cluster.distributed-data.durable.write-behind");
        _memory = memory ?? new RightsMemory();
        _memory.Begin(_self, _disk);
    }

    /// <summary>Applies a function to a counter's state on this node, and replicates the result.</summary>
    public delegate Task<CrdtOutcome> Updater(Func<IReplicatedData, IReplicatedData> change);

    /// <summary>
    /// A disk that does not vote may be an old copy. And only a replica's rights are safe from pruning (<see cref="PruningHold"/>).
    /// </summary>
    private bool MayInheritAlone => _engine?.Trusted?.Configuration.IndexOf(_disk) >= 0;

    public bool HasUnclaimed(IReplicatedData state) => state is Replicated<BoundedCounter> counter && Unclaimed(counter.State).Any();

    /// <summary>Runs a change. If it lacks rights, reclaims them and runs it once more.</summary>
    /// <exception cref="CrdtRefusedException">The node lacks the rights. The message names their holders.</exception>
    public async Task<CrdtOutcome> SpendAsync(
        ReplicatedDataType type, string name, Func<IReplicatedData, IReplicatedData> change, Updater update, CancellationToken cancellation)
    {
        var key = type.KeyOf(name, part: 0);
        bool isReclaimed;
        try
        {
            return await ChangeAsync(key, change, update);
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
        {
            isReclaimed = await ReclaimAsync(key, cancellation);
        }

        try
        {
            return await ChangeAsync(key, change, update);
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
        {
            if (await _replicas.GetAsync(key, CrdtLevel.Local, cancellation) is not GetSuccess { Data: var state })
                throw;
            var holders = type.Raw(state, _cluster.State.Members.Select(member => member.UniqueAddress), _cluster.NameOf)["rights"]!
                .AsObject().Where(holder => holder.Value!.ToString() is not "0").Select(holder => $"{holder.Key} has {holder.Value}");
            var wait = isReclaimed ? "" : ". This node gets the rights of its earlier starts once all replicas and members answer";
            throw new CrdtRefusedException(e.Reason, $"{e.Message}. Rights: {string.Join(", ", holders.DefaultIfEmpty("none"))}{wait}");
        }
    }

    /// <summary>Returns false if it has to be tried again later.</summary>
    public async Task<bool> ReclaimAsync(string key, CancellationToken cancellation)
    {
        try
        {
            if (await _replicas.GetAsync(key, CrdtLevel.Local, cancellation) is not GetSuccess local || !HasUnclaimed(local.Data))
                return true;

            if (await InheritAsync(key, cancellation))
                return true;

            // Read from all replicas before claiming. A decrement may have reached one peer but not this disk before a crash, and its
            // rights must not be spent again.
            if (_cluster.SelfMember.Status != MemberStatus.Up || !_cluster.State.Unreachable.IsEmpty
                || await _replicas.GetAsync(key, CrdtLevel.All, cancellation) is not GetSuccess
                || await ClaimAsync(key, Unclaimed, CrdtLevel.All, cancellation) is null)
            {
                return false;
            }

            _memory.Settled(key);
            return true;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    /// <summary>
    /// Used by restores. Moves rights held at addresses without a member to a fictitious earlier incarnation of the first member, which
    /// then reclaims them. The result is deterministic, so concurrent restores cannot grant the rights twice.
    /// </summary>
    public static IReplicatedData WithoutOrphanedRights(
        Replicated<BoundedCounter> counter, IReadOnlyCollection<Akka.Cluster.Member> members)
    {
        var heirs = members.Select(member => NodeOrigin.Of(member.UniqueAddress).Replica).ToHashSet();
        var orphans = Holders(counter.State).Where(holder => !heirs.Contains(holder.Replica)).Distinct().ToList();
        return orphans is [] ? counter : Claim(counter, new UniqueAddress(members.First().Address, uid: 0), _ => orphans).ResetDelta();
    }

    private static Replicated<BoundedCounter> Claim(IReplicatedData state, UniqueAddress node, Func<BoundedCounter, IEnumerable<Origin>> holders) =>
        ((Replicated<BoundedCounter>)state).Change(node, (counter, self) => holders(counter).Aggregate(
            counter, (claimed, from) => claimed.Merge(claimed.Transfer(from, self, ulong.CreateSaturating(claimed.Rights(from)))!)));

    private static IEnumerable<Origin> Holders(BoundedCounter counter) => counter.Granted.Values
        .SelectMany(given => given.Entries.ToArray(), (_, grant) => grant.Origin)
        .Where(holder => counter.Rights(holder) > 0);

    /// <summary>Claims the rights of this process's earlier incarnations, without a peer. Returns whether no others are left.</summary>
    private async Task<bool> InheritAsync(string key, CancellationToken cancellation)
    {
        if (!_memory.HasReturned || _engine is null)
            return false;

        // A request that has waited for the return arrives a moment before the disk is admitted again.
        for (var poll = 0; poll < AdmissionPolls && _engine.Trusted is null; poll++)
            await Task.Delay(AdmissionInterval, cancellation);
        if (!MayInheritAlone)
            return false;
        var claimed = await ClaimAsync(
            key, counter => Unclaimed(counter).Intersect(_memory.Predecessors(key, counter)), CrdtLevel.Local, cancellation);
        return claimed is not null && !HasUnclaimed(claimed);
    }

    /// <returns>The resulting state, or null if the claim was not confirmed.</returns>
    private async Task<IReplicatedData?> ClaimAsync(
        string key, Func<BoundedCounter, IEnumerable<Origin>> holders, CrdtLevel level, CancellationToken cancellation)
    {
        if (await _replicas.EnvelopeAsync(key, cancellation) is not { } envelope)
            return null;

        // Do not claim from incarnations that are being pruned, because pruning gives their rights to the Akka leader.
        var pruned = envelope.Pruning.Keys.Select(NodeOrigin.Of).ToHashSet();
        var result = envelope.Data;
        if (result is not Replicated<BoundedCounter> known || pruned.IsSupersetOf(holders(known.State)))
            return result;

        var outcome = await ChangeAsync(key, ClaimFrom, UpdateAsync);
        return outcome.Kind == OutcomeKind.Done ? result : null;

        IReplicatedData ClaimFrom(IReplicatedData state) =>
            result = Claim(state, _cluster.SelfUniqueAddress, counter => holders(counter).Except(pruned));

        async Task<CrdtOutcome> UpdateAsync(Func<IReplicatedData, IReplicatedData> change)
        {
            var reply = await _replicas.UpdateAsync(key, state => change(state!), level, cancellation);
            return reply is UpdateSuccess ? CrdtOutcome.Done : new CrdtOutcome(OutcomeKind.Unknown, $"{reply}");
        }
    }

    /// <summary>Every change of a counter goes through here, so that <see cref="RightsMemory"/> misses none.</summary>
    private async Task<CrdtOutcome> ChangeAsync(string key, Func<IReplicatedData, IReplicatedData> change, Updater update)
    {
        BoundedCounter? changed = null;
        var outcome = await update(state =>
        {
            var next = (Replicated<BoundedCounter>)change(state);
            changed = next.State;
            _memory.Changed(_self, key, changed);
            return next;
        });
        if (outcome.Kind == OutcomeKind.Done && !_writesBehind)
            _memory.Saved(key, changed!);
        return outcome;
    }

    private IEnumerable<Origin> Unclaimed(BoundedCounter counter) => Holders(counter).Where(holder => holder != _self && IsInherited(holder));

    private bool IsInherited(Origin start) => start.Replica == _self.Replica
        || _earlier[start].Any(address => !_cluster.State.Members.Any(member => member.Address.Equals(address)));
}
