using System.Text;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Writes unique markers to every store, and searches the nodes' committed storage for them at the moment of each acknowledgement.
/// No client reads or overwrites a marker, so only background repair can bring it to the other replicas.
/// </summary>
internal sealed class DiskAudit(WorkloadPlace place, IReadOnlyList<SimulatedNode> nodes) : ISoakWorkload
{
    public const string Name = "disks";

    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RepairTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly List<SimulatedNode> _replicas = [.. nodes.Where(node => !node.IsSpare)];
    private int _markers;

    public enum Store
    {
        Registers,
        Quorum,
        StateCrdt,
        OperationCrdt,
    }

    public ClientHistory History { get; } = place.History(2);

    public IReadOnlyList<string> Kinds { get; } = ["write"];

    /// <summary>The acknowledged writes that the cluster must keep.</summary>
    public List<Write> Writes { get; } = [];

    /// <summary>Without anti-entropy, the audit reads each incomplete quorum object once, and read repair must complete it.</summary>
    public bool ReadsObjects { get; init; }

    public bool HasFailed => Findings.HasFailed;

    private ModelFindings Findings => field ??= new ModelFindings(History);

    public Task RunAsync(CancellationToken stop) => place.EachAsync(
        History.Clients, Think, (client, random) => WriteAsync(random.NextOf(nodes), (Store)random.Next(4), random.Next(4) == 0, client), stop);

    public async Task FinishAsync(CancellationToken cancellation)
    {
        var missing = await AwaitCopiesAsync();
        Findings.Add(missing?.Key ?? "", place.Run.Now, missing is null ? null : Describe(missing));
    }

    public async Task<string?> CheckRestoredAsync(RestorePoint point) => await AwaitCopiesAsync() is { } missing ? Describe(missing) : null;

    public IEnumerable<Judgement> Judge() => [Findings.Judge()];

    /// <summary>Returns whether the write was acknowledged.</summary>
    public async Task<bool> WriteAsync(SimulatedNode via, Store store, bool toAll = false, int client = 0)
    {
        var (marker, call, starts) = (NextMarker(), place.Run.Now, _replicas.ConvertAll(node => (node.Starts, node.Machine.IsRunning)));
        var level = toAll ? "all" : store == Store.Quorum ? "quorum" : "majority";
        // Alternate between a map and a set. Any later write repairs the whole map, but only one part of the set, so the set's markers
        // still depend on background repair.
        var (method, path, body) = store switch
        {
            Store.Registers => (HttpMethod.Put, $"v1/registers/{marker}", new StringContent(marker)),
            Store.Quorum => (HttpMethod.Put, $"v1/quorum/{(_markers % 2 == 0 ? "siblings" : "lww")}/{marker}?sloppy=false&w={level}", new StringContent(marker)),
            Store.StateCrdt when _markers % 2 == 1 => (HttpMethod.Post, $"v1/crdts/aw-set/set-markers?w={level}", NodeHttp.Json(new { Act = "add", Element = marker })),
            Store.StateCrdt => (HttpMethod.Post, $"v1/crdts/map/markers?w={level}", NodeHttp.Json(new { Act = "add", Path = "all", Element = marker })),
            _ => (HttpMethod.Post, $"v1/crdts/op-set/op-markers?w={level}", NodeHttp.Json(new { Act = "add", Element = marker })),
        };
        await Task.WhenAll(nodes.Select(node => CheckReadinessAsync(node, marker)));
        var outcome = await History.DoAsync(client, "write", marker, input: marker, async () =>
            ((await NodeHttp.SendAsync(method, new Uri(via.Spec.Http, path), body, Timeout, CancellationToken.None)).Known(), null));
        if (outcome != OperationOutcome.Ok)
            return false;

        var write = new Write(store, marker, place.Run.Now);
        Writes.Add(write);
        place.Checks.Add("copies", isWaived: !place.Faults.IsStable(call, write.Time));
        if (place.Faults.IsStable(call, write.Time))
        {
            // The disk of a node that has just stopped or started cannot be read, and counts as a copy.
            var copies = _replicas.Where((node, index) => Holds(node, write) ?? starts[index] != (node.Starts, false)).Count();
            var promised = toAll && store != Store.Registers ? CopiesOf(write) : (CopiesOf(write) / 2) + 1;
            Findings.Add(marker, write.Time, copies >= promised ? null : $"{via.Name} promised {promised} copies, but {Describe(write)}");
        }

        return true;
    }

    /// <summary>Writes an object to all of its replicas, and then a sibling to only one. Returns the second write if it was acknowledged.</summary>
    public async Task<Write?> DivergeAsync(SimulatedNode via)
    {
        var (marker, call) = (NextMarker(), place.Run.Now);
        var path = $"v1/quorum/siblings/{marker}?sloppy=false&w=all";
        var isDone = (await PutAsync(via, path, "older")).IsDone && (await PutAsync(via, $"{path}&n=1", marker)).IsDone;
        return isDone && place.Faults.IsStable(call, place.Run.Now) ? new Write(Store.Quorum, marker, place.Run.Now) : null;
    }

    /// <summary>Waits until each write is on all of its replicas. Returns one that is not, or null.</summary>
    public async Task<Write?> AwaitCopiesAsync()
    {
        var left = Writes.ToList();
        var reads = left.Where(write => ReadsObjects && write.Store == Store.Quorum && !IsEverywhere(write))
            .SelectMany(_ => (string[])["siblings", "lww"], (write, bucket) => $"v1/quorum/{bucket}/{write.Key}?r=all&sloppy=on");
        foreach (var path in reads)
            await NodeHttp.SendAsync(HttpMethod.Get, new Uri(nodes[0].Spec.Http, path), body: null, Timeout, CancellationToken.None);
        await Polling.UntilAsync(_ => Task.FromResult((left = [.. left.SkipWhile(IsEverywhere)]).Count == 0), RepairTimeout, Interval, CancellationToken.None);
        return left.FirstOrDefault();
    }

    public bool IsEverywhere(Write write) => _replicas.Count(node => Holds(node, write) is true) >= CopiesOf(write);

    public string Describe(Write write) => $"the write of {write.Key} to {write.Store}, acknowledged at {write.Time / 1e9:0.000} s, is not on "
        + Names.Of(_replicas.Where(node => Holds(node, write) is not true).Select(node => node.Name));

    private static Task<Reply> PutAsync(SimulatedNode via, string path, string value) =>
        NodeHttp.SendAsync(HttpMethod.Put, new Uri(via.Spec.Http, path), new StringContent(value), Timeout, CancellationToken.None);

    private async Task CheckReadinessAsync(SimulatedNode node, string marker)
    {
        if (!node.Machine.Disk.IsFull || !node.Machine.IsRunning || place.Faults.Waives(Exemption.UnwatchedDisk))
            return;
        // The node caches its free space for 10 ms.
        await Task.Delay(Think, CancellationToken.None);
        var isWrong = node.Machine.Disk.IsFull && await node.Client.IsReadyAsync(CancellationToken.None) && node.Machine.Disk.IsFull;
        place.Checks.Add("health");
        Findings.Add(marker, place.Run.Now, isWrong ? $"{node.Name} reports that it is ready, but its disk is full" : null);
    }

    public static bool? Holds(SimulatedNode node, Write write)
    {
        if (node.Storage is not { } storage)
            return null;
        return write.Store switch
        {
            Store.Registers => Search("registers", $"register/{write.Key}"),
            Store.Quorum => Search("quorum", ""),
            Store.StateCrdt => Search("ddata", "crdt/map/markers") || Search("ddata", "crdt/aw-set/set-markers") || Search("ddata-deltas", ""),
            _ => Search("crdt-operations", "op-set/op-markers"),
        };

        bool Search(string family, string keyPrefix)
        {
            var (prefix, marker, isFound) = (Encoding.UTF8.GetBytes(keyPrefix), Encoding.UTF8.GetBytes(write.Key), false);
            storage.OpenColumnFamily(family).Scan(prefix, (key, value) => key.StartsWith(prefix) && !(isFound |= value.IndexOf(marker) >= 0));
            return isFound;
        }
    }

    private string NextMarker() => $"marker-{++_markers:D5}";

    private int CopiesOf(Write write) => write.Store == Store.Quorum ? QuorumDisks.Copies : _replicas.Count;

    public sealed record Write(Store Store, string Key, long Time);
}
