using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Replica = ActorDist.Core.Consensus.Member;

namespace ActorDist.Coordination.Embedded;

/// <summary>
/// Replaces replicas that leave the cluster with spares: members that are not replicas. Membership only triggers the change. Consensus
/// decides it, so a wrong view cannot create a second majority.
/// </summary>
internal sealed class ReplicaSuccession(ActorSystem system, IReplicas replicas, NodeDirectory directory)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(30);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly ILoggingAdapter _log = Logging.GetLogger(system, typeof(EmbeddedLease));
    private string? _warning;

    public async Task RunAsync(CancellationToken terminated)
    {
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseClusterExiting, "hand-over-actordist-replica", async () =>
        {
            // Stay until the replica change is done, because its majority of the old set may need this member. The phase's timeout bounds
            // the wait.
            do
                await Task.Delay(Interval, terminated);
            while (IsLeaving(_cluster.SelfMember) && (replicas.View.Configuration.IsJoint || Plan() is not null));
            return Done.Instance;
        });

        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(terminated))
        {
            if (_cluster.SelfMember.Status != MemberStatus.Up || !KnowsAllDisks())
                continue;
            if (Plan() is not var (change, driver))
                WarnOfMissingReplicas();
            else if (driver.Equals(_cluster.SelfAddress))
                await ChangeAsync(change, terminated);
        }
    }

    private static bool IsLeaving(Member member) => member.Status is MemberStatus.Leaving or MemberStatus.Exiting;

    private bool KnowsAllDisks() => _cluster.State.Members.Except(_cluster.State.Unreachable)
        .Where(member => member.HasRole(Participants.Role)).All(member => directory.Nodes.Any(node => Describes(node, member)));

    private static bool Describes(NodeDescription node, Member member) => Address.Parse(node.Address).Equals(member.Address);

    /// <summary>The members and their disks, youngest first, because a deployment stops the youngest last.</summary>
    private List<(Replica Disk, Member Member)> Members() =>
    [
        .. from member in _cluster.State.Members.OrderDescending(Member.AgeOrdering)
           from node in directory.Nodes
           where member.Status != MemberStatus.Down && Describes(node, member)
           select (new Replica(ReplicaNodes.IdOf(node), node.Name), member),
    ];

    /// <summary>The next change, and the spare that drives it.</summary>
    private (ReplicaChange Change, Address Driver)? Plan()
    {
        var (set, members) = (replicas.View.Configuration, Members());
        var present = members.ConvertAll(each => each.Disk);
        var spares = members.FindAll(each =>
            set.IndexOf(each.Disk.Id) < 0 && !IsLeaving(each.Member) && !_cluster.State.Unreachable.Contains(each.Member));
        if (spares.Count == 0)
            return null;
        if (set.IsJoint)
            return set.New.Except(set.Old).Except(present).Any() ? (ReplicaChange.Cancel, spares[0].Member.Address) : null;

        var leaving = members.Where(each => IsLeaving(each.Member)).Select(each => each.Disk);
        var departing = set.Old.Except(present).Concat(set.Old.Intersect(leaving)).Select(each => each.Name).ToList();
        var names = spares.ConvertAll(each => each.Disk.Name);
        // Names are unique in the set, so a new disk with a replica's name can replace only that replica.
        var renewed = departing.FindAll(names.Contains);
        var pairs = departing.Except(renewed, StringComparer.Ordinal)
            .Zip(names.Except(set.Old.Select(each => each.Name), StringComparer.Ordinal)).Concat(renewed.Zip(renewed)).ToList();
        return pairs.Count == 0
            ? null
            : (new ReplicaChange(pairs.ConvertAll(pair => pair.Second), pairs.ConvertAll(pair => pair.First)), spares[0].Member.Address);
    }

    private async Task ChangeAsync(ReplicaChange change, CancellationToken terminated)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(terminated);
        deadline.CancelAfter(ChangeTimeout);
        try
        {
            _log.Info("The replica set is now {0}", (await replicas.ChangeAsync(change, progress: null, deadline.Token)).Configuration);
        }
        catch (Exception e) when (e is ReplicaChangeException or OperationCanceledException && !terminated.IsCancellationRequested)
        {
            Warn($"The replica set {replicas.View.Configuration} has not changed yet: {replicas.View.Reconfiguration.WaitsFor ?? e.Message}");
        }
    }

    private void WarnOfMissingReplicas()
    {
        var set = replicas.View.Configuration;
        var missing = string.Join(", ", set.Old.Except(Members().Select(each => each.Disk)).Select(each => each.Name));
        Warn(missing is "" || set.IsJoint
            ? null
            : $"The replica set {set} lacks {missing}. Leases require a majority. Restart the missing members, or add new ones");
    }

    private void Warn(string? warning)
    {
        if (warning is not null && !string.Equals(warning, _warning, StringComparison.Ordinal))
            _log.Warning("{0}", warning);
        _warning = warning;
    }
}
