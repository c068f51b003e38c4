using ActorDist.NodeVerification.Simulation.WholeNode;
using Xunit;

namespace ActorDist.SystemTests.Simulation;

/// <summary><c>lab simulate cluster</c> with the shipped node.</summary>
public sealed class SimulatedClusterSpec : ClusterSimulationTest
{
    [Fact]
    public async Task Registers_hold_through_a_power_loss_of_all_nodes()
    {
        var run = await SimulateAsync([], 0, "--plan", await SaveAsync(Blackout));

        Assert.Equal("held", (string?)run["verdict"]);
    }

    [Fact]
    [FullTier]
    public async Task A_seed_gives_the_same_trace_under_other_compiler_and_collector_settings()
    {
        var other = new Dictionary<string, string?> { ["DOTNET_GCgen0size"] = "400000", ["DOTNET_TC_CallCountingDelayMs"] = "64" };
        var drawn = ClusterPlan.Of(2);
        var plan = await SaveAsync(Blackout with
        {
            Settings = drawn.Settings,
            Workloads = drawn.Workloads,
            Faults = [.. drawn.Faults.Take(10), new("power-loss", At: 0.4, For: 1, ["n2"], Aim: CrashAim.Reply)],
            Bursts = [new(At: 0, For: 0.5)],
            Think = 2,
        });

        var runs = await Task.WhenAll(SimulateAsync([], 0, "--plan", plan), SimulateAsync(other, 0, "--plan", plan));

        Assert.Equal("held", (string?)runs[0]["verdict"]);
        Assert.Matches("^[0-9a-f]{16}$", (string?)runs[0]["traceHash"]);
        Assert.Equal((string?)runs[0]["traceHash"], (string?)runs[1]["traceHash"]);
    }

    /// <summary>
    /// In about one seed of seven, the clients do not fill the semaphore at first, so the run must continue. Those seeds differ between
    /// builds, so the test runs several.
    /// </summary>
    [Fact]
    [FullTier]
    public async Task A_run_with_slow_clients_continues_until_its_checker_has_something_to_test()
    {
        var slow = Blackout with { Workloads = ["semaphore"], Faults = [], Think = 1 };
        var plans = Enumerable.Range(1, 20).Select(seed => slow with { Seed = seed }).ToList();
        var plan = await SaveAsync(plans[0] with { Then = plans[1..] });

        var result = await SimulateAsync([], 0, "--plan", plan);

        Assert.Equal(plans.Count, result["runs"]!.AsArray().Count(run => (string?)run!["verdict"] is "held"));
    }

    [Fact]
    [FullTier]
    public async Task The_seeded_bugs_still_apply()
    {
        var result = await Script.RunAsync("scripts/dev/seeded-bugs.sh", Folder.Path, "--check");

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
        var folder = Path.GetDirectoryName((string)runs[1]["report"]!)!;
        var fault = Assert.Single(runs[1]["timeline"]!.AsArray(), line => $"{line}".EndsWith("FAULT power-loss n1,n2,n3", StringComparison.Ordinal));
        Assert.Contains($"{$"{fault}"[..8]} clients FAULT power-loss n1,n2,n3", File.ReadLines(Path.Combine(folder, "nodes.log")), StringComparer.Ordinal);
        Assert.Contains(File.ReadLines(Path.Combine(folder, "timeline.log")), line => line.Contains("n2 PUT /v1/registers/registers-1-", StringComparison.Ordinal));
        Assert.True(Directory.Exists(Path.Combine(folder, "disks/n1/data")));
    }

    [Theory]
    [FullTier]
    [InlineData(null)]
    [InlineData("apply-twice")]
    [InlineData("retry-applies-again")]
    public async Task A_kill_under_scaling_requests_is_violated_only_if_groups_repeat_them(string? mutant)
    {
        var plan = Blackout with { Workloads = ["requests"], Faults = [new("kill", At: 2, For: 1, ["n2"])], Think = 0.4, Mutant = mutant };

        var run = await SimulateAsync([], mutant is null ? 0 : 1, "--plan", await SaveAsync(plan));

        Assert.Equal(mutant is not null, $"{run["reason"]}".Contains("but its acknowledged requests added up to", StringComparison.Ordinal));
        Assert.Equal(mutant is not null, run["timeline"]!.AsArray().Any(line => $"{line}".Contains("  audit-1/pool-", StringComparison.Ordinal)));
    }

    [Theory]
    [FullTier]
    [InlineData("cut-off-is-dead", "cut", 4.7, "exit: ")]
    [InlineData("silent-stays-member", "cut", 32, "shards: ")]
    [InlineData("silent-stays-member", "kill", 32, "shards: ")]
    public async Task A_failover_that_is_early_or_late_is_violated(string mutant, string fault, double seconds, string check)
    {
        // The slow disk of another node must excuse nothing.
        ScheduledFault[] faults = [new("slow-disk", At: 0, For: 2.5, ["n2"], Amount: 0.01), new(fault, At: 6, seconds, ["n3"])];
        var plan = Blackout with { Faults = faults, Think = 2, RegisterClients = 3, Mutant = mutant };

        var run = await SimulateAsync([], 1, "--plan", await SaveAsync(plan));

        Assert.StartsWith(check, (string?)run["reason"], StringComparison.Ordinal);
    }

    [Theory]
    [FullTier]
    [InlineData("actordist.requests.bypass-silent-owner=off", "failover: ")]
    [InlineData("akka.cluster.sharding.rebalance-interval=24h", "shards: 30 s after the repair")]
    [InlineData("actordist.takeover.early-minority.enabled=off", "expect: ")]
    [InlineData("actordist.takeover.evidence=off", "expect: ")]
    public async Task A_failover_without_one_of_its_mechanisms_is_violated(string setting, string check)
    {
        var plan = Path.Combine(Script.Root, "tests/simulation-plans/times-production.json");

        var run = await SimulateAsync([], 1, "--plan", plan, "--set", setting);

        // The report is deleted with the test's folder, so the message must hold the whole reason.
        var reason = (string)run["reason"]!;
        Assert.True(reason.StartsWith(check, StringComparison.Ordinal), reason);
    }

    [Fact]
    [FullTier]
    public async Task Servers_that_are_never_created_are_a_violation()
    {
        var plan = Blackout with { Workloads = ["requests"], Settings = ["actordist.autoscale.cloud.url=\"\""], Faults = [], Think = 1 };

        var run = await SimulateAsync([], 1, "--plan", await SaveAsync(plan));

        Assert.StartsWith("liveness: The cloud created 0", (string?)run["reason"], StringComparison.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task Minimizing_keeps_only_the_fault_that_causes_the_violation()
    {
        var (plan, cancellation) = (Blackout with { Mutant = "syncs-ignored" }, TestContext.Current.CancellationToken);
        await using var progress = new StringWriter();
        var sweep = new ClusterSweep(Folder.Path, progress);
        var failure = Assert.Single(await sweep.RunAsync([plan], count: 1, jobs: 1, keepGoing: false, cancellation));

        var minimized = await sweep.MinimizeAsync(failure, cancellation);

        Assert.True(minimized.Plan.Faults is [{ Kind: "power-loss" }], $"{progress}");
        Assert.True(minimized.Outcome.FailsLike(failure), $"{minimized.Outcome}");
    }

    [Theory]
    [FullTier]
    [InlineData("cluster --count 0", "--count must be 1 to")]
    [InlineData("cluster --seed x", "'x' for option '--seed'")]
    [InlineData("--seed 7 cluster", "Put the options after 'cluster'")]
    [InlineData("cluster --plan PLAN", "nodes must be from 3 to 25")]
    [InlineData("cluster --plan PLAN --seed 3", "cannot be combined")]
    [InlineData("cluster --count 2 --mutant nope", "'nope' is not a mutant")]
    [InlineData("cluster --set actordist.registers.hedge-aftr=1s", "hedge-aftr")]
    public async Task Bad_options_are_rejected(string options, string error)
    {
        var plan = await SaveAsync(Blackout with { Nodes = 0 });

        var result = await Script.RunAsync("scripts/lab.sh", Folder.Path, ["simulate", .. options.Split(' ').Select(word => word is "PLAN" ? plan : word)]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }
}
