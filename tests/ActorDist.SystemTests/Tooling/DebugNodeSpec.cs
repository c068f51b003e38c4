using System.Diagnostics;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Tooling;

/// <summary>The launch profile and the debug profile. SIGSTOP stands for a breakpoint, which also stops all threads.</summary>
[FullTier]
public sealed class DebugNodeSpec() : ClusterTest(ClusterSpec.Of(3, "debug", freePorts: true, []))
{
    [Fact]
    public async Task A_node_from_the_launch_profile_continues_after_two_minutes_at_a_breakpoint()
    {
        var node = Cluster.Node("n1");
        var original = node.Identity;
        var project = Path.Combine(Script.Root, "src/ActorDist.DebugNode");
        using var run = Script.Start("/usr/bin/env", Home.Folder, "dotnet", "run", "--project", project, "-c", "Release", "--no-build");
        await Eventually.HoldsAsync(() => run.HasEnded || node.Identity != original);
        if (run.HasEnded)
            Assert.Fail($"{await run.EndAsync()}");
        await Cluster.ReadyAsync(Cancellation);

        await StopAtBreakpointAsync(node, TimeSpan.FromMinutes(2));

        // Stopping the debugger kills the process.
        await node.KillAsync(Cancellation);
        await run.EndAsync();
        await Cluster.ResetAsync(Cancellation);
    }

    [SimulatedFact]
    public async Task The_oldest_node_continues_after_ten_minutes_at_a_breakpoint() =>
        await StopAtBreakpointAsync(await Cluster.OldestAsync(Cancellation), TimeSpan.FromMinutes(10));

    private async Task StopAtBreakpointAsync(NodeProcess node, TimeSpan duration)
    {
        using var stopped = new Doors.KeyedDoor([node]);
        using var peers = new Doors.KeyedDoor(Cluster.Others(node));
        var writes = 0;

        await node.PauseAsync(Cancellation);
        var pause = Stopwatch.StartNew();
        while (pause.Elapsed < duration)
        {
            await Task.Delay(duration / 10, Cancellation);
            writes++;
            await peers.OnceAsync("PUT", "v1/registers/progress", $"write {writes}");
        }

        await node.ResumeAsync(Cancellation);

        await Cluster.ReadyAsync(Cancellation);
        var progress = await stopped.SendAsync("GET", "v1/registers/progress");
        Assert.Contains($"write {writes}", progress.Body, StringComparison.Ordinal);
        var scaled = await stopped.SendAsync("PUT", "v1/requests/afterwards", """{"groupId":"web","change":1}""");
        Assert.Equal(200, scaled.Status);
    }
}
