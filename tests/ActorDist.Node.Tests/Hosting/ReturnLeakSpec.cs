using System.Diagnostics;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using ActorDist.Node.Hosting;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>It measures its own process, so it runs alone. Another node would also collect the metrics of every restart.</summary>
[FullTier]
[Collection(typeof(ReturnLeakSpec))]
[CollectionDefinition(DisableParallelization = true)]
public sealed class ReturnLeakSpec
{
    private const long Mebibyte = 1024 * 1024;

    /// <summary>The thread pool sizes itself, and the storage keeps a varying number of files.</summary>
    private const int Slack = 15;

    private readonly List<WeakReference> _ended = [];

    [Fact]
    public async Task A_hundred_returns_leak_no_host_memory_thread_or_file()
    {
        await using var node = new RunningNode();
        await node.InitializeAsync();
        var first = Measure(node);
        var before = await ReturnAndSettleAsync(node, times: 40, first);

        var after = await ReturnAndSettleAsync(node, times: 100, first);

        TestContext.Current.TestOutputHelper!.WriteLine($"{before}, then {after}");
        Assert.InRange(after.Heap - before.Heap, long.MinValue, 8 * Mebibyte);
        Assert.InRange(after.Resident - before.Resident, long.MinValue, 64 * Mebibyte);
        Assert.InRange(after.Handles - before.Handles, int.MinValue, Slack);
        Assert.InRange(after.Files - before.Files, int.MinValue, Slack);
    }

    /// <summary>Only remote messages fill Akka's per-thread caches. A peer's metrics would keep the meters of n3.</summary>
    [Fact]
    public async Task The_ended_actor_systems_of_a_member_with_peers_are_freed()
    {
        int[] ports = [TestPorts.Next(), TestPorts.Next(), TestPorts.Next()];
        string[] withoutMetrics = ["actordist.telemetry.enabled=off"];
        await using var first = new RunningNode { Name = "n1", Port = ports[0], ClusterPorts = ports, Overrides = withoutMetrics };
        await using var second = new RunningNode { Name = "n2", Port = ports[1], ClusterPorts = ports, Overrides = withoutMetrics };
        await using var third = new RunningNode { Name = "n3", Port = ports[2], ClusterPorts = ports };
        await Task.WhenAll(first.InitializeAsync().AsTask(), second.InitializeAsync().AsTask(), third.InitializeAsync().AsTask());

        for (var count = 0; count < 6; count++)
            await ReturnAsync(third);

        await Eventually.HoldsAsync(
            () =>
            {
                GC.Collect();
                GC.WaitForPendingFinalizers();
                return _ended.Count(part => part.IsAlive) <= 2;
            },
            () => $"all but the latest of the ended nodes are gone; alive: {string.Join(' ', _ended.Select(part => part.IsAlive))}");
    }

    private static Usage Measure(RunningNode node)
    {
        var heap = GC.GetTotalMemory(forceFullCollection: true);
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        NativeHeap.Trim();
        using var process = Process.GetCurrentProcess();
        var files = Directory.GetFiles(Path.GetDirectoryName(node.LogFolder)!, "*", SearchOption.AllDirectories).Length;
        return new Usage(heap, process.WorkingSet64, process.Threads.Count, process.HandleCount, files);
    }

    /// <summary>An ended actor system's network threads and timeouts last for some seconds. A pool thread may keep the latest.</summary>
    private async Task<Usage> ReturnAndSettleAsync(RunningNode node, int times, Usage first)
    {
        for (var count = 0; count < times; count++)
            await ReturnAsync(node);

        var usage = first;
        await Eventually.HoldsAsync(
            () => (usage = Measure(node)).Threads <= first.Threads + Slack && _ended.Count(part => part.IsAlive) <= 4,
            () => $"the ended nodes are gone; {_ended.Count(part => part.IsAlive)} parts are alive, with {usage} after {first}");
        return usage;
    }

    private async Task ReturnAsync(RunningNode node)
    {
        var services = node.Services;
        var system = services.GetRequiredService<ActorSystem>();
        _ended.AddRange([new(system), new(services.GetRequiredService<IHostApplicationLifetime>())]);
        system.EventStream.Publish(new LifecycleInput.LostMajority("A test says so."));
        await Eventually.HoldsAsync(() => node.Services != services && IsMember(), "the node returns");

        bool IsMember() => node.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested
            && LifecycleBoard.Get(node.Services.GetRequiredService<ActorSystem>()).Status.State is LifecycleState.Member;
    }

    private sealed record Usage(long Heap, long Resident, int Threads, int Handles, int Files);
}
