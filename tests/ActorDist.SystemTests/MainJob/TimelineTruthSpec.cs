using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Compares the timeline of the lab, and that of a node, with the faults that a simulated cluster really had.</summary>
[FullTier]
public sealed class TimelineTruthSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout))
{
    private static readonly string[] Faults = ["partition", "pause", "kill", "stop"];

    private FaultSwitchLinks Links => new(() => Cluster.Nodes);

    [SimulatedFact]
    public async Task Only_the_victim_of_each_fault_is_removed_and_joins_again()
    {
        await using var watch = await TimelineWatch.StartAsync(Home, TimeSpan.FromMilliseconds(500), Cancellation);

        // The watch starts on n1, so it first hears the losing side.
        await CheckAsync(watch, "partition", Cluster.Node("n1"));
        await CheckAsync(watch, "pause", Cluster.Node("n3"));
        foreach (var fault in Faults.Concat(Faults).OrderBy(_ => Random.Shared.Next()))
            await CheckAsync(watch, fault, Cluster.Nodes[Random.Shared.Next(Cluster.Nodes.Count)]);
    }

    private static void AssertTrue(IReadOnlyList<Step> steps, string fault, string victim, long brokenAt, long restartedAt)
    {
        var story = string.Join('\n', steps.Select(step => $"{step.At - brokenAt,6} {step.Kind}: {step.Text}"));
        Console.WriteLine($"{fault} {victim}\n{story}");
        var changes = steps.Where(step => step.Kind is "leaving" or "downed" or "removed" or "joined").ToList();
        Assert.Equal(
            $"{(fault is "stop" ? "leaving" : "downed")} {victim}, removed {victim}, joined {victim}",
            string.Join(", ", changes.Select(step => $"{step.Kind} {step.Node}")));
        Assert.InRange(restartedAt, changes[1].At, changes[2].At);
        if (fault is "kill")
            Assert.Contains("crash evidence", changes[0].Text, StringComparison.Ordinal);

        // The survivors never lost each other.
        var doubts = steps.Where(step => step.Kind is "unreachable" or "noticed");
        Assert.All(doubts, step => Assert.Contains(victim, step.Text, StringComparison.Ordinal));
        if (fault is not "pause")
            return;
        var marked = Assert.Single(steps, step => step.Text.Contains($"marked {victim} unreachable", StringComparison.Ordinal));
        var seconds = double.Parse(changes[0].Text.Split("unreachable for ")[1].Split(' ')[0], CultureInfo.InvariantCulture);
        Assert.Equal((changes[0].At - marked.At) / 1000.0, seconds, tolerance: 1);
    }

    private async Task CheckAsync(TimelineWatch watch, string fault, NodeProcess victim)
    {
        var survivors = Cluster.Others(victim);
        var brokenAt = FaultLog.Append(Home, fault, victim.Name).At.ToUnixTimeMilliseconds();
        await (fault switch
        {
            "kill" => victim.KillAsync(Cancellation),
            "stop" => victim.StopAsync(ClusterControl.LeaveTimeout, Cancellation),
            "pause" => victim.PauseAsync(Cancellation),
            _ => Links.BreakAsync(new LinkFault.Partition([victim.Name], [.. survivors.Select(node => node.Name)]), Cancellation),
        });
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        var repair = fault switch
        {
            "pause" => "resume",
            "partition" => "heal",
            _ => "start",
        };
        var restartedAt = FaultLog.Append(Home, repair, victim.Name).At.ToUnixTimeMilliseconds();
        await Cluster.ResetAsync(Cancellation);
        await watch.CatchUpAsync(Cancellation);

        var ofNode = await NodeHttp.GetAsync<Body>(new Uri(survivors[0].Spec.Http, "cluster/timeline"), RealCluster.Deadline, Cancellation);
        var ofLab = watch.Steps.Select(step => new Step(step.At.ToUnixTimeMilliseconds(), step.Kind, step.Node, step.Text));
        foreach (var steps in new[] { ofLab, ofNode.Steps })
            AssertTrue([.. steps.Where(step => step.At >= brokenAt)], fault, victim.Name, brokenAt, restartedAt);
    }

    private sealed record Body(IReadOnlyList<Step> Steps);

    private sealed record Step(long At, string Kind, string Node, string Text);
}
