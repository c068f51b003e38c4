using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Clocks;

/// <summary>
/// Uses libfaketime to set one node's wall clock an hour back, and then an hour ahead while it runs. Timers and the machine's clock are
/// unaffected.
/// </summary>
internal sealed class FakedTime(string name) : Fault(
    $"time of {name}", $"{name} restarted with a system clock that is an hour off and jumps")
{
    private const int Seconds = 3600;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);
    private int _offset = -Seconds;
    private bool _isSeen;

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var library = FakeTimeLibrary.Find(Machine.Own) ?? throw new ClusterException("libfaketime is not installed");
        var node = cluster.Node(name);
        Set(node, _offset);
        await node.KillAsync(cancellation);
        await cluster.StartAsync(name, cancellation,
        [
            // Leave the monotonic clock alone, or every timer would misfire. Disable the cache, so that a jump takes effect at once.
            "env", $"LD_PRELOAD={library}", $"FAKETIME_TIMESTAMP_FILE={OffsetFile(node)}", "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1",

            // Disable this libfaketime workaround. It makes monotonic waits return immediately, so the runtime's threads would spin on all
            // cores.
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
        ]);
        return await SeenAsync(node, cancellation);
    }

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(name);
        if (_offset < 0)
            Set(node, _offset = Seconds);
        if (_isSeen || await SeenAsync(node, cancellation) is not { } seen)
            return null;
        _isSeen = true;
        return seen;
    }

    /// <inheritdoc/>
    public override Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        Set(cluster.Node(name), 0);
        return Task.FromResult<string?>(null);
    }

    /// <summary>Returns evidence if the node's HTTP Date header shows the intended offset, otherwise null.</summary>
    private async Task<string?> SeenAsync(NodeProcess node, CancellationToken cancellation)
    {
        var at = new Uri(node.Spec.Http, "alive");
        var reply = (await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Patience, cancellation)).Demand(at);
        return DateTimeOffset.TryParse(reply.Headers.GetValueOrDefault("Date"), CultureInfo.InvariantCulture, out var told) && Math.Abs((told - DateTimeOffset.UtcNow).TotalSeconds - _offset) < Seconds / 10.0
            ? string.Create(CultureInfo.InvariantCulture, $"{name} reported the time {told:HH:mm:ss} at {DateTimeOffset.UtcNow:HH:mm:ss}")
            : null;
    }

    private static string OffsetFile(NodeProcess node) => Path.Combine(Path.GetDirectoryName(node.DataFolder)!, "clock-offset");

    private static void Set(NodeProcess node, int seconds) =>
        AtomicFile.WriteAllText(OffsetFile(node), seconds.ToString("+0;-0;+0", CultureInfo.InvariantCulture));
}
