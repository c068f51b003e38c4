using System.Diagnostics;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>The test measures its own process, so it is in the shared node's collection to run alone.</summary>
[Collection(typeof(OnRunningNode))]
public sealed class ReturnLeakSpec
{
    private const long Mebibyte = 1024 * 1024;

    [Fact]
    [FullTier]
    public async Task A_hundred_returns_leak_no_actor_system_memory_thread_or_file()
    {
        await using var node = new RunningNode();
        await node.InitializeAsync();
        List<WeakReference> systems = [];
        for (var warmUp = 0; warmUp < 10; warmUp++)
            systems.Add(await ReturnAsync(node));
        var before = await MeasureAsync(node);

        for (var count = 0; count < 100; count++)
            systems.Add(await ReturnAsync(node));

        var after = await MeasureAsync(node);
        TestContext.Current.TestOutputHelper!.WriteLine($"{before}, then {after}");
        // A pending timeout may still refer to one of the latest systems.
        Assert.DoesNotContain(systems.SkipLast(40), system => system.IsAlive);
        Assert.InRange(after.Heap - before.Heap, long.MinValue, 32 * Mebibyte);
        Assert.InRange(after.Resident - before.Resident, long.MinValue, 200 * Mebibyte);
        Assert.InRange(after.Threads - before.Threads, int.MinValue, 20);
        Assert.InRange(after.Handles - before.Handles, int.MinValue, 20);
        Assert.InRange(after.Files - before.Files, int.MinValue, 20);
    }

    private static async Task<Usage> MeasureAsync(RunningNode node)
    {
        await Task.Delay(25_000);
        Console.WriteLine("THREADS " + string.Join(", ", Directory.GetDirectories("/proc/self/task").Select(d => File.ReadAllText(d + "/comm").Trim()).CountBy(x => x)));
        var heap = GC.GetTotalMemory(forceFullCollection: true);
        using var process = Process.GetCurrentProcess();
        var files = Directory.GetFiles(Path.GetDirectoryName(node.LogFolder)!, "*", SearchOption.AllDirectories).Length;
        return new Usage(heap, process.WorkingSet64, process.Threads.Count, process.HandleCount, files);
    }

    private static async Task<WeakReference> ReturnAsync(RunningNode node)
    {
        var services = node.Services;
        var system = services.GetRequiredService<ActorSystem>();
        system.EventStream.Publish(new LifecycleInput.LostMajority("A test says so."));
        await Eventually.HoldsAsync(() => node.Services != services && IsMember(), "the node returns");
        return new WeakReference(system);

        bool IsMember() => node.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested
            && LifecycleBoard.Get(node.Services.GetRequiredService<ActorSystem>()).Status.State is LifecycleState.Member;
    }

    private sealed record Usage(long Heap, long Resident, int Threads, int Handles, int Files);
}
