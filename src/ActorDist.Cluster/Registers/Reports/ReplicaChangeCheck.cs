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

    /// <exception cref="ReplicaChangeException">
    /// The current or the target set has no live majority, or the change could remove the last copy of an item in one of the stores.
    /// </exception>
    public async Task RequireSafeAsync(
        string cluster,
        IReadOnlyList<Member> current,
        IReadOnlyList<Member> target,
        IReadOnlyList<IReplicatedStore> stores,
        CancellationToken cancellation)
    {
        await WaitForDirectoryAsync(cancellation);
        HashSet<string> live = new(StringComparer.Ordinal);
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

            if (HasMajority(current) && HasMajority(target) && AtRisk() is null)
                return;
        }

        if (HasMajority(current) && HasMajority(target) && AtRisk() is { } store)
        {
            throw new ReplicaChangeException(
                $"No answer from the disk of {Names(current.Where(member => !IsLive(member)))}. With n = {store.FewestCopies}, the "
                + $"{store.Name} may have no other copy of some objects. Nothing was changed. Start those nodes, then remove them. "
                + "If the disks are lost, repeat the change with --force (HTTP: \"force\": true).");
        }

        throw new ReplicaChangeException(HasMajority(current)
            ? $"The new replica set {Describe(target)}. Nothing was changed. Start, replace or remove the missing replicas first."
            : $"The current replica set {Describe(current)}. Nothing was changed. Start the missing replicas. "
                + "If their disks are lost, see 'actordist recover --help'.");

        bool IsLive(Member member) => live.Contains(member.Id.ToString());

        // Finds a store that could lose data. Count all silent replicas, not only those being removed, or removing them one at a time would
        // bypass the check.
        IReplicatedStore? AtRisk() => current.Except(target).All(IsLive) ? null
            : stores.FirstOrDefault(each => each.FewestCopies <= current.Count(member => !IsLive(member)));

        bool HasMajority(IReadOnlyList<Member> set) => set.Count(IsLive) > set.Count / 2;

        string Describe(IReadOnlyList<Member> set) =>
            $"({Names(set)}) has no live majority: no answer from the disk of {Names(set.Where(member => !IsLive(member)))}";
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

        string Missing(uint needed) => Names(configuration.Members.Where((_, index) => ((needed & ~live) >> index & 1) != 0));
    }

    private static string Names(IEnumerable<Member> members) =>
        string.Join(", ", members.Select(member => member.Name).Order(StringComparer.Ordinal));

    /// <summary>Waits for the node directory to list the other members' disks, which takes a moment after joining.</summary>
    private async Task WaitForDirectoryAsync(CancellationToken cancellation)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        for (var poll = 0; poll < DirectoryPolls && directory.Members.Count() < Expected(); poll++)
            await Task.Delay(PollInterval, cancellation);

        int Expected() => cluster.State.Members.Count(member => cluster.IsParticipant(member, directory));
    }
}
