using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[FullTier]
public sealed class TrafficScriptSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_outlive_the_first_node_and_end_with_a_verdict_on_a_signal()
    {
        await using var cluster = await StartAsync(3, mutant: null);
        using var traffic = Script.Start("scripts/cluster.sh", cluster.Home.Folder, "traffic", "--rate", "5", "--json");
        await ChecksMoreAsync();
        Assert.Contains("already running", (await Script.RunAsync("scripts/cluster.sh", cluster.Home.Folder, "traffic")).Error);
        await cluster.Node("n1").KillAsync(Cancellation);
        await ChecksMoreAsync();

        traffic.Identity.Send(Signal.Terminate);

        var audit = AuditOf(await traffic.EndAsync(), exitCode: 0);
        var recorded = await cluster.Node("n2").Client.EffectsAsync(Cancellation);
        Assert.Equal(("held", recorded.Count), (audit.Verdict, audit.Checked));
        Assert.Contains(recorded, request => request.Change < 0);
        Assert.Equal(audit.Added - audit.Removed, (await cluster.Home.Cloud!.Client.TotalsAsync(Cancellation)).Servers);

        Task ChecksMoreAsync()
        {
            var before = TrafficFiles.Read(cluster.Home)?.Audit.Checked ?? 0;
            return Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Audit.Checked > before + 30);
        }
    }

    [Fact]
    public async Task Traffic_holds_under_every_cloud_fault_and_each_run_deletes_the_groups_of_the_last()
    {
        await using var cluster = await StartAsync(1, mutant: null);
        var cloud = cluster.Home.Cloud!.Client;
        var groups = new GroupClient(cluster.Node("n1").Spec.Http, TrafficTenant.Name);
        foreach (var kind in CloudFault.Kinds.Keys)
        {
            var earlier = await groups.ListAsync(Cancellation);
            var fault = new CloudFault(kind, CloudFault.OperationOf(kind) ?? "create", Times: 2, Delay: "300ms", Limit: 1);
            Task? injection = null;

            // The fault begins after the first second, so the deletion of the earlier groups does not use it up.
            var run = new TrafficRun(cluster.Home, new TrafficOptions(Rate: 2, TimeSpan.FromSeconds(3)));
            var status = await run.RunAsync(_ => injection ??= cloud.AddFaultAsync(fault, Cancellation), Cancellation);

            await injection!;
            Assert.True(status.Audit.Verdict is "held", $"{kind}: {status.Audit.Sentence}");
            Assert.Empty(earlier.Intersect(await groups.ListAsync(Cancellation), StringComparer.Ordinal));
            await cloud.ClearFaultsAsync(Cancellation);
        }

        Assert.True(LedgerTally.Of(await cloud.LedgerAsync(group: null, Cancellation)).Spoiled > 0, "No fault hit a server.");
    }

    [Fact]
    public async Task Traffic_reports_its_own_queue_and_a_rate_that_it_did_not_reach()
    {
        await using var cluster = await StartAsync(1, mutant: null);
        var node = cluster.Node("n1");
        using var stop = new CancellationTokenSource(RealCluster.Deadline);
        var running = new TrafficRun(cluster.Home, new TrafficOptions(Rate: 20)).RunAsync(report: null, stop.Token);
        await Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Audit.Checked > 0);

        // A fast machine reaches any allowed rate, so the node is paused until the generator has skipped a request.
        await node.PauseAsync(Cancellation);
        await Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Samples.Any(sample => sample.Skipped > 0) is true);
        await node.ResumeAsync(Cancellation);
        await stop.CancelAsync();

        var status = await running;
        Assert.Contains("The rate of 20 requests/s was not reached", status.Audit.Sentence, StringComparison.Ordinal);
        Assert.Contains(status.Samples, sample => sample.Queued > 0);
    }

    [Theory]
    [InlineData("apply-twice", false)]
    [InlineData("ack-without-write", true)]
    public async Task Traffic_stops_with_a_violation_if_a_node_loses_or_repeats_requests(string mutant, bool loses)
    {
        await using var cluster = await StartAsync(1, mutant);

        var audit = AuditOf(await Script.RunAsync("scripts/cluster.sh", cluster.Home.Folder, "traffic", "--json"), exitCode: 1);

        Assert.Equal(("violated", loses, !loses), (audit.Verdict, audit.Lost > 0, audit.Repeated > 0));
    }

    [Fact]
    public async Task Should_catch_a_node_that_forgets_the_ids_in_a_crash()
    {
        await using var cluster = await StartAsync(1, "lost-operation-ids");
        using var traffic = Script.Start("scripts/cluster.sh", cluster.Home.Folder, "traffic", "--rate", "1", "--json");
        await Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Audit.Checked > 0);
        await cluster.Node("n1").KillAsync(Cancellation);
        await cluster.JoinAsync("n1", Cancellation);

        var stop = await Script.RunAsync("scripts/cluster.sh", cluster.Home.Folder, "traffic", "--stop", "--json");

        Assert.True(AuditOf(stop, exitCode: 1).Repeated > 0, $"{stop}");
        Assert.Equal(stop.LastLine, (await traffic.EndAsync()).LastLine);
    }

    [Fact]
    public async Task A_change_to_an_unused_group_is_a_violation()
    {
        await using var cluster = await StartAsync(1, mutant: null);
        var node = cluster.Node("n1");
        using var stop = new CancellationTokenSource(RealCluster.Deadline);
        var running = new TrafficRun(cluster.Home, new TrafficOptions(Rate: 1)).RunAsync(report: null, stop.Token);
        await Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Audit.Checked > 0);
        var ids = await new GroupClient(node.Spec.Http, TrafficTenant.Name).ListAsync(Cancellation);
        var groups = await Task.WhenAll(ids.Select(id => node.Client.GroupAsync($"{TrafficTenant.Name}/{id}", Cancellation)));
        var unused = groups.First(group => group!.State.DesiredCapacity == 0)!;

        await node.Client.SubmitAsync(new ScalingRequest("stray", unused.Key, 7), RealCluster.Deadline, Cancellation);
        await stop.CancelAsync();

        var status = await running;
        Assert.Equal("violated", status.Audit.Verdict);
    }

    /// <summary>At the higher rate, the next read finds the group while it is still being deleted.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public async Task A_deleted_group_is_reported_as_missing_and_not_as_a_repeated_request(int rate)
    {
        await using var cluster = await StartAsync(1, mutant: null);
        var groups = new GroupClient(cluster.Node("n1").Spec.Http, TrafficTenant.Name);
        using var stop = new CancellationTokenSource(RealCluster.Deadline);
        var running = new TrafficRun(cluster.Home, new TrafficOptions(rate)).RunAsync(report: null, stop.Token);
        await Eventually.HoldsAsync(() => TrafficFiles.Read(cluster.Home)?.Requests.Any(IsBeforeRemoval) is true);

        foreach (var id in await groups.ListAsync(Cancellation))
            await groups.DeleteAsync(id, Cancellation);

        var audit = (await running).Audit;
        Assert.Equal(("violated", 0), (audit.Verdict, audit.Repeated));
        Assert.Contains("no longer exists", audit.Sentence, StringComparison.Ordinal);

        // A group grows by 1, and then shrinks twice. After a removal, an empty group looks like a repeat.
        static bool IsBeforeRemoval(TrafficRequest request) => request.Change == 1;
    }

    private static TrafficAudit AuditOf(Script.Result result, int exitCode)
    {
        Assert.True(result.ExitCode == exitCode && result.Output.Length > 0, $"{result}");
        return JsonSerializer.Deserialize<TrafficAudit>(result.LastLine, JsonSerializerOptions.Web)!;
    }

    private static async Task<RealCluster> StartAsync(int nodes, string? mutant)
    {
        var cloud = CloudSpec.Of(freePort: true, "50ms");
        const string Convergence = "actordist.autoscale.convergence";
        var spec = RealCluster.Of(nodes, Downing.OnCrash, $"{Convergence}.listing-lag=2s", $"{Convergence}.last-retry=1s");
        var cluster = new RealCluster(spec with { Mutant = mutant, Cloud = cloud });
        await cluster.ResetAsync(Cancellation);
        return cluster;
    }
}
