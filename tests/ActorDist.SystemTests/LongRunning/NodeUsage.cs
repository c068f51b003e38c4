extern alias node;

using System.Diagnostics;
using System.Text;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Machines;
using ActorDist.SystemTests.Page;
using node::ActorDist.Cluster.Storage;

namespace ActorDist.SystemTests.LongRunning;

/// <summary>Measures a node from outside: its process, and every record on its disk.</summary>
internal static class NodeUsage
{
    private const double Mebibyte = 1 << 20;

    /// <summary>A register remembers 64 writing processes, and a disk 256 starts. Thirty days do not reach those limits.</summary>
    private const int ProcessHistoryBytes = 2000;

    private static readonly string[] Families =
        ["node", "registers", "replica", "quorum", "quorum-hints", "quorum-replica", "ddata", "ddata-deltas", "crdt-operations"];

    public static async Task<IReadOnlyList<Usage>> OfProcessAsync(NodeProcess node, CancellationToken cancellation)
    {
        var pid = node.Identity!.Value.Pid;
        var metrics = await MetricsAsync();
        var collections = FullCollections();
        await FullCollection.RunAsync(pid, cancellation);
        await Eventually.HoldsAsync(
            async () =>
            {
                metrics = await MetricsAsync();
                return FullCollections() > collections;
            },
            $"{node.Name} has collected");

        var heap = metrics.Value("dotnet_gc_last_collection_heap_size_bytes")
            - metrics.Value("dotnet_gc_last_collection_heap_fragmentation_size_bytes");
        using var process = Process.GetProcessById(pid);
        return
        [
            new("live heap in MiB", heap / Mebibyte, Tolerance: 0.5),
            new("resident MiB", process.WorkingSet64 / Mebibyte, Tolerance: 16),
            new("threads", process.Threads.Count),

            // The runtime opens an assembly at its first use, and a rare status code starts a series.
            new("open files and sockets", process.HandleCount, Tolerance: 10),
            new("metric series", metrics.Samples.Count, Tolerance: 30),
        ];

        double FullCollections() => metrics.Value("dotnet_gc_collections_total", ("gc_heap_generation", "gen2"));

        async Task<PrometheusText> MetricsAsync()
        {
            var at = new Uri(node.Spec.Http, "metrics");
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, RealCluster.Deadline, cancellation);
            return PrometheusText.Parse(reply.Demand(at).BodyText);
        }
    }

    /// <summary>Reads a copy of the data directory, because opening a storage writes to it. The node must be stopped.</summary>
    public static IReadOnlyList<Usage> OfDisk(NodeProcess node)
    {
        var files = new DirectoryInfo(node.DataFolder).GetFiles("*", SearchOption.AllDirectories);
        node.CopyDisk();
        var records = RecordsIn(Path.Combine(node.CopyOfDisk, "storage"));
        Directory.Delete(node.CopyOfDisk, recursive: true);
        return
        [
            new("files", files.Length),
            new("disk in MiB", files.Sum(file => file.Length) / Mebibyte, Tolerance: 1),
            .. records.Select(kind => new Usage($"records of {kind.Key}", kind.Count())),
            .. records.Select(kind => new Usage($"bytes of {kind.Key}", kind.Sum(), Tolerance: ProcessHistoryBytes)),
        ];
    }

    /// <summary>The size of each record, tombstones too, by column family or by kind of register.</summary>
    private static ILookup<string, int> RecordsIn(string path)
    {
        using var storage = NodeStorage.Open(path, new NodeStorageOptions(), static e => Environment.FailFast(e.Message, e));
        var records = new List<(string Kind, int Bytes)>();
        foreach (var family in Families)
        {
            storage.OpenColumnFamily(family).Scan(from: [], (key, value) =>
            {
                var kind = family is "registers" ? $"{Encoding.UTF8.GetString(key).Split('/')[0]}/" : family;
                records.Add((kind, key.Length + value.Length));
                return true;
            });
        }

        return records.ToLookup(record => record.Kind, record => record.Bytes, StringComparer.Ordinal);
    }
}
