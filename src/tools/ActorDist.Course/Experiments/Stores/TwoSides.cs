using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>Partitions five nodes 3 / 2 and heals them while clients use two stores.</summary>
internal static class TwoSides
{
    /// <summary>The phase in which the partition is fully in effect.</summary>
    public const string Partition = "partition";

    /// <summary>The side with three nodes.</summary>
    public const string Majority = "majority";

    /// <summary>The side with two nodes.</summary>
    public const string Minority = "minority";

    private static readonly string[] Three = ["n1", "n2", "n3"];
    private static readonly string[] Two = ["n4", "n5"];
    private static readonly TimeSpan Whole = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Broken = TimeSpan.FromSeconds(5);

    /// <summary>The cluster that it needs.</summary>
    public static ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(5, "actordist.quorum.exchange-every=2s");

    /// <summary>Runs the scenario on registers and the quorum store, and returns both histories.</summary>
    public static Task<(StoreHistory Registers, StoreHistory Quorum)> RunAsync(
        ExperimentCluster cluster, bool areMoving, CancellationToken cancellation) =>
        RunAsync(cluster, ("registers", new ConsensusRegisters(cluster)), ("quorum", new QuorumRegisters(cluster)), areMoving, cancellation);

    /// <summary>Runs the scenario on two stores and returns their histories. Store names may contain only letters and hyphens.</summary>
    public static async Task<(StoreHistory First, StoreHistory Second)> RunAsync(
        ExperimentCluster cluster, (string Name, IRegisterStore Store) first, (string Name, IRegisterStore Store) second, bool areMoving,
        CancellationToken cancellation)
    {
        var histories = (First: cluster.Run.Store(first.Name, cluster.Nodes.Count, SideOf), Second: cluster.Run.Store(second.Name, cluster.Nodes.Count, SideOf));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        cluster.Run.Phase("before");
        var clients = Task.WhenAll(
            new StoreClients(cluster, first.Store, histories.First, areMoving).RunAsync(stop.Token),
            new StoreClients(cluster, second.Store, histories.Second, areMoving).RunAsync(stop.Token));
        try
        {
            await Task.Delay(Whole, cancellation);
            // Use a separate phase until the nodes detect the partition, so that the transition does not count toward availability.
            cluster.Run.Phase("cutting");
            await cluster.BreakAsync(
                new LinkFault.Partition(Three, Two), $"partition {Names.Of(Three)} / {Names.Of(Two)}", cancellation);
            await cluster.UntilReachesAsync("n1", ["n2", "n3"], cancellation);
            await cluster.UntilReachesAsync("n4", ["n5"], cancellation);
            cluster.Run.Phase(Partition);
            await Task.Delay(Broken, cancellation);
            cluster.Run.Phase("healing");
            await cluster.HealAsync(cancellation);
            await cluster.UntilReachesAsync("n1", ["n2", "n3", "n4", "n5"], cancellation);
            await cluster.UntilReachesAsync("n4", ["n1", "n2", "n3", "n5"], cancellation);
            cluster.Run.Phase("after");
            await Task.Delay(Whole, cancellation);
        }
        finally
        {
            await stop.CancelAsync();
            await clients;
            cluster.Run.Phase(RunRecorder.Judging);
        }

        foreach (var each in cluster.Run.Availability.Where(each => string.Equals(each.Phase, Partition, StringComparison.Ordinal)))
            cluster.Say(each.Side, $"{each.Store} answered {each.Ok} of {each.Asked} operations in the partition");
        return histories;
    }

    /// <summary>Operations that one side answered in the partition.</summary>
    public static int Answered(StoreHistory history, string side) => Outcomes(history, side).Ok;

    /// <summary>How one side's operations ended in a phase.</summary>
    public static Availability Outcomes(StoreHistory history, string side, string phase = Partition) =>
        history.Availability.FirstOrDefault(each => (each.Phase, each.Side) == (phase, side))
        ?? new Availability(history.Store, phase, side, 0, 0, 0);

    /// <summary>The side of a node.</summary>
    public static string SideOf(string node) => Two.Contains(node, StringComparer.Ordinal) ? Minority : Majority;
}
