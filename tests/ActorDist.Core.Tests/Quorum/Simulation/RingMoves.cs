using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Tests.Quorum.Simulation;

/// <summary>
/// Changes the replica set through a joint configuration, as the registers do. The joint phase ends once every node uses it and every
/// replica has handed its objects over. The departing replicas are then removed with their disks.
/// </summary>
internal sealed class RingMoves(
    Random random, Variation variation, bool mayLoseOne, List<SimulatedNode> nodes, Action<SimulatedNode, Placement> place)
{
    /// <summary>The number of nodes outside the initial replica set.</summary>
    public const int Spares = 4;

    public int Done { get; private set; }

    public bool IsUnderWay { get; private set; }

    private IEnumerable<SimulatedNode> Living => nodes.Where(node => !node.IsGone);

    /// <summary>Takes the next step if it is possible now, and returns the newest placement.</summary>
    public Placement Look(Placement newest)
    {
        if (!newest.IsMoving)
            return Begin(newest);
        // A node that is down will return with its old placement.
        var late = Living.Where(node => !ReferenceEquals(node.Placement, newest)).ToArray();
        if (late.Length > 0)
        {
            place(late[random.Next(late.Length)], newest);
            return newest;
        }

        if (Living.Any(node => node.Replica is null || node.Replica.FollowedEpoch < newest.Epoch))
            return newest;
        if (variation.LeavesAtOnce)
            return End(newest);
        foreach (var node in Living.Where(node => node.HandingOverIn != node.Life))
        {
            node.HandingOverIn = node.Life;
            place(node, newest);
        }

        return Living.Any(node => node.Replica!.OwedBeforeLeave is not null) ? newest : End(newest);
    }

    private Placement Begin(Placement newest)
    {
        var late = Living.Where(node => !ReferenceEquals(node.Placement, newest)).ToArray();
        if (late.Length > 0 && (IsUnderWay || random.Next(2) == 0))
        {
            place(late[random.Next(late.Length)], newest);
            return newest;
        }

        if (IsUnderWay)
        {
            // No node uses the departing replicas any more.
            foreach (var node in Living.Where(node => node.IsLeaving))
                node.IsGone = true;
            IsUnderWay = false;
            Done++;
        }

        var spares = Living.Where(node => !newest.Contains(QuorumCluster.Id(node.Number))).ToArray();
        if (spares.Length == 0)
            return newest;
        var leaving = newest.New.Members.OrderBy(_ => random.Next()).Take(random.Next(1, spares.Length + 1)).ToArray();
        var coming = spares.Take(leaving.Length).Select(node => QuorumCluster.Member(node.Number)).ToArray();
        var isDead = mayLoseOne && leaving.Length == 1 && random.Next(2) == 0;
        foreach (var node in nodes.Where(node => leaving.Contains(QuorumCluster.Member(node.Number))))
            (node.IsLeaving, node.IsGone) = (true, isDead);
        foreach (var node in nodes)
            node.HandingOverIn = 0;
        var next = new ReplicaRing(newest.New.Members.Except(leaving).Concat(coming));
        IsUnderWay = true;
        return variation.SkipsTheJointRing ? new Placement(newest.Epoch + 1, next) : new Placement(newest.Epoch + 1, newest.New, next);
    }

    private static Placement End(Placement joint) => new(joint.Epoch + 1, joint.New);
}
