using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>
/// Each client adds a server to a random group and removes it a few requests later. No group reaches a limit, so every request changes
/// its group. After each window, the groups' sizes must match the acknowledged requests.
/// </summary>
internal abstract class ScalingRun(ISystemUnderTest system, ScalingLoad load, IProgress<string> progress) : IWorkloadRun<ScalingLoad>
{
    private const int ServersPerClient = 3;
    private const int CheckedGroups = 100;

    private readonly Queue<int>[] _added = [.. Enumerable.Range(0, load.Clients).Select(_ => new Queue<int>())];
    private bool _isClean = true;
    private long _measured;
    private double? _operations = 0;

    /// <summary>Operations of the store in the measured windows, including retries and convergence.</summary>
    public double? OperationsPerRequest => _measured == 0 ? null : _operations / _measured;

    /// <summary>The most private memory of any member at the end of a window.</summary>
    public long PrivateBytes { get; private set; }

    public async Task PrepareAsync(CancellationToken cancellation)
    {
        progress.Report($"creating {load.Groups} groups");
        await AutoscaleCluster.ForEachAsync(Enumerable.Range(0, load.Groups), CreateAsync, cancellation);
        for (var stored = (await RunAsync(TimeSpan.Zero, load.WarmUp, cancellation)).Done; stored < load.Stored;)
        {
            progress.Report($"{stored} of {load.Stored} requests stored");
            var meter = await RunAsync(TimeSpan.Zero, load.Window, cancellation);
            stored += meter.Done > 0 ? meter.Done : throw new ClusterException($"{system.Name} executes no requests: {meter.FirstError}");
        }
    }

    public async Task<Measurement> MeasureAsync(ScalingLoad workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        var before = await OperationsAsync(cancellation);
        var meter = await RunAsync(warmUp, load.Window, cancellation);
        _operations += await OperationsAsync(cancellation) - before;
        _measured += meter.Done;
        for (var group = 0; _isClean && group < Math.Min(load.Groups, CheckedGroups); group++)
        {
            var (expected, size) = (_added.Sum(groups => groups.Count(one => one == group)), await SizeAsync(group, cancellation));
            if (size != expected)
                throw new ClusterException($"Group {group} of {system.Name} has size {size}, but its requests add up to {expected}.");
        }

        return Measurement.Of(meter, load.Window);
    }

    protected abstract ValueTask CreateAsync(int group, CancellationToken cancellation);

    protected abstract Task<DoorReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation);

    protected abstract Task<int> SizeAsync(int group, CancellationToken cancellation);

    protected abstract Task<double?> OperationsAsync(CancellationToken cancellation);

    private async Task<LoadMeter> RunAsync(TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        var meter = await new MeteredClients(system.Members, load.Clients)
            .RunAsync(warmUp, window, MeteredClients.OneAfterAnother((client, _, bound) => NextAsync(client, bound)), cancellation);
        PrivateBytes = Math.Max(PrivateBytes, system.Members.Max(member => MemberMemory.Of(member).AnonymousBytes));
        return meter;
    }

    private async Task<DoorReply> NextAsync(int client, CancellationToken cancellation)
    {
        var added = _added[client];
        var (group, change) = added.Count < ServersPerClient ? (Random.Shared.Next(load.Groups), 1) : (added.Dequeue(), -1);
        if (change > 0)
            added.Enqueue(group);
        var reply = await ScaleAsync(client, Random.Shared.GetHexString(32), group, change, cancellation);
        if (reply.Outcome != OperationOutcome.Ok)
            _isClean = false;
        return reply;
    }
}

/// <summary>The load of <see cref="ScalingRun"/>. At least <c>Stored</c> requests are executed before the first window.</summary>
internal sealed record ScalingLoad(int Clients, int Groups, int Stored, TimeSpan WarmUp, TimeSpan Window) : IWorkload
{
    public string Title => $"{Clients} clients, {Groups} groups";
}
