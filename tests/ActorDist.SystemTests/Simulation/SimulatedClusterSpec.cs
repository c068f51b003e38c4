using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Lab.Simulation.WholeNode;
using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary><c>lab simulate cluster</c> with the shipped node.</summary>
public sealed class SimulatedClusterSpec : SimulationTest
{
    private static readonly ClusterPlan Blackout = new(
        Seed: 1, Nodes: 3, GrowsFromOne: false, "production", [], ["registers"],
        [new(ClusterFault.PowerLoss, At: 2, For: 1, ["n1", "n2", "n3"]), new(ClusterFault.Pause, At: 6, For: 0.5, ["n2"])]);

    [Fact]
    public async Task A_seed_gives_the_same_trace_under_other_compiler_and_collector_settings()
    {
        var other = new Dictionary<string, string?> { ["DOTNET_GCgen0size"] = "400000", ["DOTNET_TC_CallCountThreshold"] = "64" };

        var runs = await Task.WhenAll(SimulateAsync([], 0, "--seed", "2"), SimulateAsync(other, 0, "--seed", "2"));

        Assert.Equal("held", (string?)runs[0]["verdict"]);
        Assert.Matches("^[0-9a-f]{16}$", (string?)runs[0]["traceHash"]);
        Assert.Equal((string?)runs[0]["traceHash"], (string?)runs[1]["traceHash"]);
    }

    [Fact]
    public async Task A_sweep_reports_each_seed()
    {
        var runs = (await SimulateAsync([], 0, "--seed", "3", "--count", "2", "--batch", "2"))["runs"]!.AsArray();

        Assert.Equal([(3, "held"), (4, "held")], runs.Select(run => ((int)run!["seed"]!, (string?)run["verdict"])));
        Assert.NotEqual((string?)runs[0]!["traceHash"], (string?)runs[1]!["traceHash"]);
    }

    [Fact]
    [FullTier]
    public async Task The_patches_that_bring_back_old_bugs_still_apply()
    {
        var patches = Directory.GetFiles(Path.Combine(Script.Root, "tests/old-bugs"));

        var result = await Script.RunAsync("/usr/bin/env", Folder.Path, ["git", "-C", Script.Root, "apply", "--check", .. patches]);

        Assert.True(result.ExitCode == 0, result.Error);
    }

    [Fact]
    [FullTier]
    public async Task A_power_loss_of_all_nodes_loses_data_only_if_syncs_are_ignored()
    {
        var plan = await SaveAsync(Blackout);

        var runs = await Task.WhenAll(SimulateAsync([], 0, "--plan", plan), SimulateAsync([], 1, "--plan", plan, "--mutant", "syncs-ignored"));

        Assert.Equal(["held", "violated"], runs.Select(run => (string?)run["verdict"]));
        Assert.Contains("--plan", (string?)runs[1]["replay"], StringComparison.Ordinal);
        Assert.True(File.Exists((string?)runs[1]["report"]));
    }

    [Theory]
    [FullTier]
    [InlineData(null)]
    [InlineData("apply-twice")]
    [InlineData("retry-applies-again")]
    public async Task A_kill_under_scaling_requests_is_violated_only_if_groups_repeat_them(string? mutant)
    {
        var plan = Blackout with { Workloads = ["requests"], Faults = [new(ClusterFault.Kill, At: 2, For: 1, ["n2"])], Think = 0.4, Mutant = mutant };

        var run = await SimulateAsync([], mutant is null ? 0 : 1, "--plan", await SaveAsync(plan));

        Assert.Equal(mutant is not null, $"{run["reason"]}".Contains("but its acknowledged requests added up to", StringComparison.Ordinal));
    }

    [Fact]
    [FullTier]
    public async Task A_violation_in_a_batch_replays_and_hides_no_later_seed()
    {
        var calm = Blackout with { Faults = [Blackout.Faults[1]] };
        var plan = await SaveAsync(calm with { Then = [Blackout with { Seed = 2, Mutant = "syncs-ignored" }, calm with { Seed = 3 }] });

        var runs = (await SimulateAsync([], 1, "--plan", plan, "--keep-going"))["runs"]!.AsArray();
        var replay = await SimulateAsync([], 1, "--plan", (string)runs[1]!["plan"]!);

        Assert.Equal(["held", "violated", "held"], runs.Select(run => (string?)run!["verdict"]));
        Assert.Equal((2, (string?)runs[1]!["traceHash"]), ((int)replay["seed"]!, (string?)replay["traceHash"]));
    }

    [Fact]
    [FullTier]
    public async Task Minimizing_keeps_only_the_fault_that_causes_the_violation()
    {
        var (plan, cancellation) = (Blackout with { Mutant = "syncs-ignored" }, TestContext.Current.CancellationToken);
        var sweep = new ClusterSweep(Folder.Path, TextWriter.Null);
        var failure = Assert.Single(await sweep.RunAsync([plan], count: 1, jobs: 1, keepGoing: false, cancellation));

        var minimized = await sweep.MinimizeAsync(plan, failure, cancellation);

        Assert.Equal(ClusterFault.PowerLoss, Assert.Single(minimized.Plan.Faults).Kind);
        Assert.True(minimized.Outcome.FailsLike(failure), $"{minimized.Outcome}");
    }

    [Theory]
    [InlineData("cluster --count 0", "--count must be 1 to")]
    [InlineData("cluster --seed x", "'x' for option '--seed'")]
    [InlineData("--seed 7 cluster", "Put the options after 'cluster'")]
    [InlineData("cluster --plan PLAN", "nodes must be from 3 to 9")]
    [InlineData("cluster --plan PLAN --seed 3", "cannot be combined")]
    public async Task Bad_options_are_rejected(string options, string error)
    {
        var plan = await SaveAsync(Blackout with { Nodes = 0 });

        var result = await Script.RunAsync("scripts/lab.sh", Folder.Path, ["simulate", .. options.Split(' ').Select(word => word is "PLAN" ? plan : word)]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }

    private async Task<string> SaveAsync(ClusterPlan plan)
    {
        await File.WriteAllTextAsync(Folder["plan.json"], JsonSerializer.Serialize(plan, ClusterPlan.Json), TestContext.Current.CancellationToken);
        return Folder["plan.json"];
    }

    private async Task<JsonNode> SimulateAsync(Dictionary<string, string?> environment, int exitCode, params string[] options)
    {
        var result = await Script.RunAsync("scripts/lab.sh", Folder.Path, environment, ["simulate", "cluster", "--json", .. options]);
        Assert.True(result.ExitCode == exitCode, $"{result}");
        return JsonNode.Parse(result.Output)!;
    }
}
