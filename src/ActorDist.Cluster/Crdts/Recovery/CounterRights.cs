using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Counters;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>
/// Transfers a bounded counter's rights from this node's earlier incarnations to the current one. Only one node inherits from an
/// incarnation: the member at the same address or, failing that, the node that uses its data directory.
/// </summary>
internal sealed class CounterRights(ActorSystem system, CrdtSettings settings)
{
    public const string TypeName = "bounded-counter";

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);
    private readonly Origin _self = NodeOrigin.Of(Akka.Cluster.Cluster.Get(system).SelfUniqueAddress);

    private readonly ILookup<Origin, Address> _earlier = DiskStarts
        .Record(system.NodeStorage(), Akka.Cluster.Cluster.Get(system).SelfUniqueAddress)
        .ToLookup(NodeOrigin.Of, start => start.Address);

    public bool HasUnclaimed(IReplicatedData state) => state is Replicated<BoundedCounter> counter && Unclaimed(counter.State).Any();

    /// <summary>Runs a change. If it lacks rights, reclaims them and runs it once more.</summary>
    /// <exception cref="CrdtRefusedException">The node lacks the rights. The message names their holders.</exception>
    public async Task<CrdtOutcome> SpendAsync(
        ReplicatedDataType type, string name, Func<Task<CrdtOutcome>> change, CancellationToken cancellation)
    {
        var key = type.KeyOf(name, part: 0);
        bool isReclaimed;
        try
        {
            return await change();
        }
        catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
        {
            isReclaimed = await ReclaimAsync(key, cancellation);
        }

        try
        {
            return await change();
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

            // Read from all replicas before claiming. A decrement may have reached one peer but not this disk before a crash, and its
            // rights must not be spent again.
            if (_cluster.SelfMember.Status != MemberStatus.Up || !_cluster.State.Unreachable.IsEmpty
                || await _replicas.GetAsync(key, CrdtLevel.All, cancellation) is not GetSuccess
                || await _replicas.EnvelopeAsync(key, cancellation) is not { } envelope)
            {
                return false;
            }

            // Do not claim from incarnations that are being pruned, because pruning gives their rights to the Akka leader.
            var pruned = envelope.Pruning.Keys.Select(NodeOrigin.Of).ToHashSet();
            return envelope.Data is not Replicated<BoundedCounter> counter || pruned.IsSupersetOf(Unclaimed(counter.State))
                || await _replicas.UpdateAsync(key, state => Claim(state!, pruned), CrdtLevel.All, cancellation) is UpdateSuccess;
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
    public static IReplicatedData WithoutOrphanedRights(Replicated<BoundedCounter> counter, IReadOnlyCollection<Member> members)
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

    private Replicated<BoundedCounter> Claim(IReplicatedData state, HashSet<Origin> pruned) =>
        Claim(state, _cluster.SelfUniqueAddress, counter => Unclaimed(counter).Except(pruned));

    private IEnumerable<Origin> Unclaimed(BoundedCounter counter) => Holders(counter).Where(holder => holder != _self && IsInherited(holder));

    private bool IsInherited(Origin start) => start.Replica == _self.Replica
        || _earlier[start].Any(address => !_cluster.State.Members.Any(member => member.Address.Equals(address)));
}
