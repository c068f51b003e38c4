using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Crdts.Spread;

/// <summary>Times the replication of many CRDTs and one large set to three durable nodes, and again to a wiped node.</summary>
/// <param name="keys">How many objects with one element each.</param>
/// <param name="elements">How many elements the large set has.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class SpreadRun(int keys, int elements, BenchTimeline timeline)
{
    private const int Nodes = 3;
    private const int Clients = 16;
    private const string Type = "aw-set";
    private const string Large = "bench-large";
    private const string FrameTooLarge = "oversized";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongestAnswer = TimeSpan.FromSeconds(30);
    private readonly List<SpreadPhase> _phases = [];

    public async Task<SpreadReport> RunAsync(CancellationToken cancellation)
    {
        var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-bench-").FullName);
        var control = new ClusterControl(home);
        string? violation = "the run did not finish";
        try
        {
            violation = await timeline.ShowAsync("spread", async progress =>
            {
                await control.StartAllAsync(ClusterSpec.Of(Nodes, "production", freePorts: true, []).WithTls(), progress, cancellation);
                return await RunAsync(home, control, progress, cancellation);
            });
            return new SpreadReport(keys, elements, _phases, violation);
        }
        finally
        {
            await control.KillAllAsync();
            if (violation is null)
                Directory.Delete(home.Folder, recursive: true);
            else
                timeline.Say($"The nodes' logs and data are kept in {home.Folder}");
        }
    }

    private async Task<string?> RunAsync(ClusterHome home, ClusterControl control, IProgress<string> progress, CancellationToken cancellation)
    {
        var (nodes, wiped) = (home.Nodes, home.Nodes[^1]);
        var watch = new HeartbeatWatch(nodes);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var watching = watch.RunAsync(stop.Token);
        try
        {
            await PhaseAsync($"write {keys:N0} objects", () => WriteAsync(nodes, progress, keys, i => (Key(i), "only"), cancellation));
            await PhaseAsync($"add {elements:N0} elements to a set", () => WriteAsync(nodes, progress, elements, i => (Large, Element(i)), cancellation));
            await PhaseAsync("until each node shows all", () => Task.WhenAll(nodes.Select(node => UntilWholeAsync(node, progress, cancellation))));
            watch.Expect(wiped, isAway: true);
            await wiped.KillAsync(cancellation);
            wiped.WipeDisk();
            await PhaseAsync($"{wiped.Name} starts with an empty disk", async () =>
            {
                await control.StartAsync(wiped.Name, progress, cancellation);
                watch.Expect(wiped, isAway: false);
            });
            await PhaseAsync($"until {wiped.Name} shows all", () => UntilWholeAsync(wiped, progress, cancellation));
        }
        catch (Exception e) when (e is ClusterException or HttpRequestException)
        {
            return e.Message;
        }
        finally
        {
            await stop.CancelAsync();
            await watching;
        }

        return _phases.Find(phase => phase.FramesTooLarge > 0) is { } large ? $"{large.FramesTooLarge} messages exceeded the frame size in phase '{large.Name}'"
            : _phases.Find(phase => phase.Unreachable > 0) is { } late ? $"a running member was unreachable in phase '{late.Name}'"
            : null;

        async Task PhaseAsync(string name, Func<Task> work)
        {
            var (clock, before) = (Stopwatch.StartNew(), FramesTooLarge(nodes));
            try
            {
                await work();
            }
            finally
            {
                var (longest, unreachable) = watch.Take();
                var phase = new SpreadPhase(name, clock.Elapsed.TotalSeconds, longest, unreachable, FramesTooLarge(nodes) - before);
                _phases.Add(phase);
                timeline.Say($"  {name}: {phase.Seconds:0.0} s; heartbeats at most {longest:0} ms apart");
            }
        }
    }

    /// <summary>Counts the oversized messages in the nodes' logs.</summary>
    private static int FramesTooLarge(IEnumerable<NodeProcess> nodes) => nodes.Sum(node => !File.Exists(node.ConsoleLog) ? 0
        : File.ReadLines(node.ConsoleLog).Count(line => line.Contains(FrameTooLarge, StringComparison.OrdinalIgnoreCase)));

    private static string Key(int i) => string.Create(CultureInfo.InvariantCulture, $"bench-key-{i}");

    private static string Element(int i) => string.Create(CultureInfo.InvariantCulture, $"element-{i}");

    private static Uri At(NodeProcess node, string name, string query) => new(node.Spec.Http, $"v1/crdts/{Type}/{name}?{query}");

    private static async Task WriteAsync(
        IReadOnlyList<NodeProcess> nodes, IProgress<string> progress, int count, Func<int, (string Name, string Element)> what,
        CancellationToken cancellation)
    {
        var done = 0;
        await Parallel.ForEachAsync(
            Enumerable.Range(0, count),
            new ParallelOptions { MaxDegreeOfParallelism = Clients, CancellationToken = cancellation },
            async (i, token) =>
            {
                var (name, element) = what(i);
                var added = await Polling.UntilAsync(inner => AddAsync(nodes[i % nodes.Count], name, element, inner), Patience, Interval, token);
                if (!added)
                    throw new ClusterException($"{name} did not accept {element} within {Patience.TotalMinutes:0} minutes");
                if (Interlocked.Increment(ref done) % 1000 == 0)
                    progress.Report($"{done:N0} of {count:N0} written");
            });
    }

    /// <summary>Adds an element. This is safe to retry after an unknown outcome.</summary>
    /// <returns>Whether it is on the node's disk.</returns>
    /// <exception cref="HttpRequestException">The node refuses it.</exception>
    private static async Task<bool> AddAsync(NodeProcess node, string name, string element, CancellationToken cancellation) =>
        await node.Client.ChangeCrdtAsync(Type, name, new CrdtAct("add", element), Reach.Local, cancellation) == OperationOutcome.Ok;

    /// <summary>
    /// Waits until a node has every CRDT and element. Listing the small CRDTs suffices, because each was created with its only element.
    /// </summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    private async Task UntilWholeAsync(NodeProcess node, IProgress<string> progress, CancellationToken cancellation)
    {
        var (listed, shown) = (0, 0);
        var isWhole = await Polling.UntilAsync(
            async token =>
            {
                // Subtract one, because the listing includes the large set.
                listed = listed == keys ? listed : await CountAsync(new Uri(node.Spec.Http, "v1/crdts"), "crdts", token) - 1;
                shown = shown == elements ? shown : await CountAsync(At(node, Large, "r=local"), "value", token);
                progress.Report($"{node.Name} has {listed:N0} of {keys:N0} objects and {shown:N0} of {elements:N0} elements");
                return listed == keys && shown == elements;
            },
            Patience,
            Interval,
            cancellation);
        if (!isWhole)
            throw new ClusterException($"{node.Name} has {listed:N0} of {keys:N0} objects and {shown:N0} of {elements:N0} elements after {Patience.TotalMinutes:0} minutes");
    }

    /// <summary>Counts the items in a reply, or returns 0 while the node is starting.</summary>
    private static async Task<int> CountAsync(Uri at, string items, CancellationToken cancellation) =>
        (await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, LongestAnswer, cancellation)).Json[items] is JsonArray array ? array.Count : 0;
}
