using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;
using Verdict = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.SystemTests;

/// <summary>A stopped soak does not wait for the replicas to converge, so it cannot know whether they would have.</summary>
public sealed class StoppedWorkloadSpec : IDisposable
{
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-stopped-").FullName);

    public void Dispose() => Directory.Delete(_home.Folder, recursive: true);

    [Theory]
    [InlineData("pncounter")]
    [InlineData("aw-set")]
    [InlineData("quorum-set")]
    [InlineData("streams")]
    public async Task Should_report_no_violation_if_it_was_stopped_before_convergence(string name)
    {
        // Two nodes never show the same value. The soak is stopped during its second poll of them.
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        await using var server = LoopbackServer.Create().Build();
        var looks = 0;
        server.MapGet("/v1/crdts/pncounter/{name}", async () =>
        {
            var look = Interlocked.Increment(ref looks);
            if (look > 2)
                await stop.CancelAsync();
            return Results.Text($$"""{"value":{{look}}}""");
        });
        using var client = await server.StartWithClientAsync();
        var spec = ClusterSpec.Of(2, "lab", freePorts: true, []);
        _home.Save(spec with { Nodes = [.. spec.Nodes.Select(node => node with { HttpPort = client.BaseAddress!.Port })] });
        var workload = SoakWorkloads.All[name](new WorkloadPlace(_home.Nodes, Cloud: null, new RunRecorder(new DemoTimeline(silent: true)), name, Seed: 1));
        if (name is not "pncounter")
            await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => workload.FinishAsync(stop.Token));
        Assert.All(workload.Judge(), judgement => Assert.Equal(Verdict.Unknown, judgement.Verdict));
    }
}
