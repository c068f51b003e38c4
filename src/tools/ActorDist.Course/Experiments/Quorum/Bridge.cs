using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// One node bridges a partition, so each side reaches three of five. Both sides read and overwrite a key. The quorum store keeps both
/// writes as siblings, because a quorum of replies is not consensus. A register accepts only one.
/// </summary>
internal sealed class Bridge : IClusterExperiment
{
    private const int Keys = 20;
    private const string Left = "n1";
    private const string Right = "n5";
    private static readonly QuorumSettings Strict = new() { R = 3, W = 3, Sloppy = false, Timeout = TimeSpan.FromSeconds(3) };

    /// <inheritdoc/>
    public string Name => "bridge";

    /// <inheritdoc/>
    public string Claim => "If one node bridges a partition, both sides see a majority. The quorum store accepts both writes as siblings, "
        + "and a register rejects one.";

    /// <inheritdoc/>
    public string Explanation =>
        "The bridge is in both majorities. The quorum store only counts replies, so both writes succeed. In consensus the bridge "
        + "remembers the first write, and that makes the second one fail.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(
        5, "actordist.quorum.exchange-every=2s", "actordist.quorum.buckets.bridge.n=5");

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var left = cluster.Client(Left);
        var right = cluster.Client(Right);
        for (var i = 0; i < Keys; i++)
        {
            if (!(await cluster.Client(Left).QuorumPutAsync(Key(i), "before", new() { W = 5 }, context: null, cancellation)).IsDone
                || !IsTaken(await left.RegisterAsync(Register(i), RegisterCommand.Put("before", ifVersion: 0), cancellation)))
            {
                throw new ClusterException("the initial values could not be written");
            }
        }

        await cluster.BreakAsync(
            new LinkFault.Partition([Left, "n2"], ["n4", Right]),
            "partition n1, n2 / n4, n5, and n3 reaches all of them",
            cancellation);
        await cluster.UntilReachesAsync(Left, ["n2", "n3"], cancellation);
        await cluster.UntilReachesAsync(Right, ["n3", "n4"], cancellation);
        var believers = (await Task.WhenAll(
            new[] { Left, Right }.Select(node => cluster.Client(node).PlacementAsync(Key(0), cancellation))))
            .Count(view => view.PreferenceList.Count(place => place.IsPrimary && place.IsUp) > view.PreferenceList.Count / 2);
        cluster.Say("majorities", $"{believers} of 2 sides see more than half of the replicas");

        var (both, siblings, taken, refused, twice) = (0, 0, 0, 0, 0);
        for (var i = 0; i < Keys; i++)
        {
            both += await WriteBothAsync(cluster, Key(i), cancellation) ? 1 : 0;
            siblings += await ShowsBothAsync(cluster.Client(Left), Key(i), Strict, cancellation) ? 1 : 0;
            var writes = await Task.WhenAll(
                left.RegisterAsync(Register(i), RegisterCommand.Put("left", ifVersion: 1), cancellation),
                right.RegisterAsync(Register(i), RegisterCommand.Put("right", ifVersion: 1), cancellation));
            twice += writes.All(IsTaken) ? 1 : 0;
            taken += writes.Count(IsTaken) == 1 ? 1 : 0;
            refused += writes.Any(IsTaken) && writes.Any(IsRefused) ? 1 : 0;
        }

        cluster.Say("quorum", $"{both} of {Keys} objects: w=3 of n=5 was acknowledged on both sides; {siblings} show both as siblings");
        cluster.Say(
            "registers",
            $"{taken} of {Keys} accepted one side's write, {refused} also rejected the other side's, and {twice} accepted both");
        await cluster.HealAsync(cancellation);
        var torn = await cluster.UntilWholeAsync(Left, [.. Enumerable.Range(0, Keys).Select(Key)], cancellation);
        var kept = 0;
        for (var i = 0; i < Keys; i++)
            kept += await ShowsBothAsync(cluster.Client(Left), Key(i), new() { R = 5, Sloppy = false }, cancellation) ? 1 : 0;
        cluster.Say("whole", $"{Keys - torn} objects converged on all five replicas, and {kept} show both sides' writes");

        (string, long)[] counts =
        [
            ("sides that believe in a majority", believers), ("taken by both sides", both), ("shown as siblings", siblings),
            ("siblings after the heal", kept), ("not whole", torn), ("registers taken by one side", taken),
            ("registers that refused the other", refused), ("registers taken by both", twice),
        ];
        return twice > 0 ? Finding.Violated($"{twice} registers accepted writes from both sides at the same version", counts)
            : torn > 0 ? Finding.Violated($"the replicas of {torn} objects differ {ExperimentCluster.Patience.TotalSeconds:0} s after the heal", counts)
            : siblings < both || kept < both ? Finding.Violated($"{both - Math.Min(siblings, kept)} objects lack an acknowledged write", counts)
            : believers < 2 || both < Keys || refused == 0 ? Finding.Unknown("the sides did not both write, or no register refused one", counts)
            : Finding.Held(counts);
    }

    private static string Key(int i) => $"bridge/{i}";

    private static string Register(int i) => $"bridge-{i}";

    private static bool IsTaken((OperationOutcome Outcome, RegisterReply Reply) write) =>
        write.Outcome == OperationOutcome.Ok && write.Reply.Status == RegisterStatus.Ok;

    /// <summary>Whether the write definitely had no effect.</summary>
    private static bool IsRefused((OperationOutcome Outcome, RegisterReply Reply) write) =>
        write.Outcome == OperationOutcome.Failed || write.Outcome == OperationOutcome.Ok && write.Reply.Status != RegisterStatus.Ok;

    /// <summary>Both sides read the key, then write with the context that they read.</summary>
    private static async Task<bool> WriteBothAsync(ExperimentCluster cluster, string key, CancellationToken cancellation)
    {
        var left = cluster.Client(Left);
        var right = cluster.Client(Right);
        var seen = await Task.WhenAll(left.QuorumGetAsync(key, Strict, cancellation), right.QuorumGetAsync(key, Strict, cancellation));
        var puts = await Task.WhenAll(
            left.QuorumPutAsync(key, "left", Strict, seen[0].Context, cancellation),
            right.QuorumPutAsync(key, "right", Strict, seen[1].Context, cancellation));
        return puts.All(put => put.IsDone);
    }

    private static async Task<bool> ShowsBothAsync(NodeClient node, string key, QuorumSettings settings, CancellationToken cancellation)
    {
        var values = (await node.QuorumGetAsync(key, settings, cancellation)).Values;
        return values.Contains("left", StringComparer.Ordinal) && values.Contains("right", StringComparer.Ordinal);
    }
}
