using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using static ActorDist.Cluster.Registers.Reports.ReplicaProtocol;
using Member = ActorDist.Core.Consensus.Member;

namespace ActorDist.Cluster.Registers.Reports;

/// <summary>
/// Checks a replica change before it begins. Once the joint configuration is decided, every operation needs a majority of both sets, and
/// so does cancelling the change. The disks are asked directly, because the failure detector notices a crash only after some seconds.
/// </summary>
internal sealed class ReplicaChangeCheck(ActorSystem system, NodeDirectory directory)
{
    private const int DirectoryPolls = 20;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    private readonly NodeSurvey _survey = new(system, ReplicaReporter.Name);

    /// <exception cref="ReplicaChangeException">The change breaks one of the <see cref="ReplicaChangeRules"/>.</exception>
    public async Task RequireSafeAsync(
        string cluster,
        IReadOnlyList<Member> current,
        IReadOnlyList<Member> target,
        IReadOnlyList<IReplicatedStore> stores,
        CancellationToken cancellation)
    {
        HashSet<string> live = new(StringComparer.Ordinal);
        var rules = new ReplicaChangeRules(JointOf(current, target), stores, member => live.Contains(member.Id.ToString()));
        await WaitForDirectoryAsync(cancellation);
        // Only members hand over their data, so a replica that has not joined counts as silent.
        var restarted = directory.Nodes.Except(directory.Members).Select(node => node.Address);
        var questions = directory.Members.ExceptBy(restarted, node => node.Address, StringComparer.Ordinal)
            .Where(node => current.Concat(target).Any(member => member.Id == ReplicaNodes.IdOf(node)))
            .Select(node => _survey.AskAsync<Report>(node, AskReport.Instance, AnswerTimeout));
        await foreach (var question in Task.WhenEach(questions).WithCancellation(cancellation))
        {
            // Do not count a disk of another cluster as live. It answers this request, but would never vote.
            if (await question is { Content: var report }
                && (report.Cluster.Length == 0 || string.Equals(report.Cluster, cluster, StringComparison.Ordinal)))
            {
                live.Add(report.Replica);
            }

            if (rules.Objection() is null)
                return;
        }

        throw new ReplicaChangeException(rules.Objection()!);
    }

    /// <summary>The unreachable replicas that hold up a running change, and what to do about them. Null if there are none.</summary>
    public string? BlockedBy(Configuration configuration, ReconfigurationPhase phase)
    {
        var reachable = new ReachableNodes(Akka.Cluster.Cluster.Get(system), directory).ByDisk();
        var live = reachable.Keys.Select(configuration.IndexOf).Where(index => index >= 0)
            .Aggregate(0u, (votes, index) => votes | 1u << index);
        if (!configuration.IsMajority(live))
            return $"{Missing(configuration.All)} (unreachable, needed for a majority); if lost for good, see 'actordist recover --help'";
        return phase == ReconfigurationPhase.Copying && (configuration.MustCopy() & ~live) != 0
            ? $"{Missing(configuration.MustCopy())} (unreachable); if lost for good, run 'replicas cancel'"
            : null;

        string Missing(uint needed) =>
            ReplicaChangeRules.Names(configuration.Members.Where((_, index) => ((needed & ~live) >> index & 1) != 0));
    }

    private static Configuration JointOf(IReadOnlyList<Member> current, IReadOnlyList<Member> target)
    {
        try
        {
            return Configuration.Joint(epoch: 1, current, target);
        }
        catch (ArgumentException invalid)
        {
            throw new ReplicaChangeException(invalid.Message);
        }
    }

    /// <summary>Waits for the node directory to list the other members' disks, which takes a moment after joining.</summary>
    private async Task WaitForDirectoryAsync(CancellationToken cancellation)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        for (var poll = 0; poll < DirectoryPolls && directory.Members.Count() < Expected(); poll++)
            await Task.Delay(PollInterval, cancellation);

        int Expected() => cluster.State.Members.Count(member => cluster.IsParticipant(member, directory));
    }
}
