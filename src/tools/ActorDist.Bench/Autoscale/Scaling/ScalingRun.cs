using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>
/// Each client adds a server to a random group and removes it a few requests later. A <see cref="ScalingAudit"/> checks the sizes after
/// each window. Errors could cancel within a window, so one more client, which is not counted, reads its own group after each request.
/// </summary>
internal abstract class ScalingRun(string name, IReadOnlyList<IMeasuredProcess> processes, ScalingLoad load, IProgress<string> progress)
    : IWorkloadRun<ScalingLoad>
{
    private const int ServersPerClient = 3;
    private const int CheckedGroups = 100;
    private const int ReadAttempts = 10;
    private static readonly TimeSpan AuditPause = TimeSpan.FromMilliseconds(100);

    private readonly Queue<int>[] _added = [.. Enumerable.Range(0, load.Clients).Select(_ => new Queue<int>())];
    private readonly ScalingAudit _audit = new();
    private readonly ScalingCosts _anyNodeCosts = new();
    private readonly ScalingCosts _ownerCosts = new();
    private long _privateBytes;

    public BusiestMember? Busiest { get; init; }

    /// <summary>Whether a client that routes to the shard owners takes turns with the clients that send to any node.</summary>
    public bool HasRoutingClient { get; init; }

    /// <summary>Whether it is the routing client's turn.</summary>
    protected bool SendsToOwners { get; private set; }

    private IEnumerable<int> Checked => Enumerable.Range(0, Math.Min(load.Groups, CheckedGroups)).Append(load.Groups);

    public IReadOnlyList<ScalingLoad> VariantsOf(ScalingLoad workload) =>
        HasRoutingClient ? [workload with { ToOwners = true }, workload] : [workload];

    public ScalingRow RowOf(ScalingLoad variant, IEnumerable<Measurement> rounds)
    {
        var costs = CostsOf(variant);
        return new ScalingRow(variant.ToOwners ? RoutedName(name) : name, [.. rounds])
        {
            OperationsPerRequest = costs.OperationsPerRequest,
            DiskBytesPerRequest = costs.DiskBytesPerRequest,
            BusiestCpuMicros = costs.BusiestCpuMicros,
            PrivateBytes = _privateBytes,
        };
    }

    public static string RoutedName(string system) => system is SystemNames.Ours ? "to owners" : $"{system} to owners";

    public async Task PrepareAsync(CancellationToken cancellation)
    {
        progress.Report($"creating {load.Groups} groups");
        await AutoscaleCluster.ForEachAsync(Enumerable.Range(0, load.Groups + 1), CreateAsync, cancellation);
        // Give each checked group one server first. An empty group would ignore a repeated removal and so hide it.
        foreach (var group in Checked)
            await SendAsync(client: 0, group, change: 1, cancellation);
        for (var stored = await WarmUpAsync(cancellation); stored < load.Stored;)
        {
            progress.Report($"{stored} of {load.Stored} requests stored");
            var meter = await RunAsync(load, TimeSpan.Zero, load.Window, cancellation);
            stored += meter.Done > 0 ? meter.Done : throw new ClusterException($"{name} executes no requests: {meter.FirstError}");
        }

        if (Busiest is null)
            return;
        progress.Report("measuring the idle cost");
        await Busiest.MeasureIdleAsync(cancellation);
    }

    public async Task<Measurement> MeasureAsync(ScalingLoad workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        var operationsBefore = await OperationsAsync(cancellation);
        var bytesBefore = DiskWrites.SinceBoot();
        var meter = await RunAsync(workload, warmUp, load.Window, cancellation);
        var bytes = DiskWrites.SinceBoot() - bytesBefore;
        var operations = await OperationsAsync(cancellation) - operationsBefore;
        CostsOf(workload).Add(meter.Done, operations, bytes, Busiest?.MicrosPerOperation(meter, load.Window));
        foreach (var group in Checked)
            await CheckAsync(group, cancellation);
        if (_audit.Result().Judgement is { Verdict: not Verdict.Held } audit)
            throw new ClusterException($"The audit of {name} did not pass: {audit.Sentence} {meter.FirstError}".TrimEnd());
        return Measurement.Of(meter, load.Window);
    }

    protected abstract ValueTask CreateAsync(int group, CancellationToken cancellation);

    protected abstract Task<EndpointReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation);

    protected abstract Task<int> SizeAsync(int group, CancellationToken cancellation);

    protected virtual Task<double?> OperationsAsync(CancellationToken cancellation) => Task.FromResult<double?>(null);

    private ScalingCosts CostsOf(ScalingLoad variant) => variant.ToOwners ? _ownerCosts : _anyNodeCosts;

    /// <summary>The clients share the warm-up, so that the code of each is compiled. Returns the number of executed requests.</summary>
    private async Task<long> WarmUpAsync(CancellationToken cancellation)
    {
        var variants = VariantsOf(load);
        var executed = 0L;
        foreach (var variant in variants)
        {
            var meter = await RunAsync(variant, TimeSpan.Zero, load.WarmUp / variants.Count, cancellation);
            executed += meter.Done;
        }

        return executed;
    }

    private async Task<LoadMeter> RunAsync(ScalingLoad variant, TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        SendsToOwners = variant.ToOwners;
        var meter = new MeteredClients(processes, load.Clients)
            .RunAsync(warmUp, window, MeteredClients.OneAfterAnother((client, _, bound) => NextAsync(client, bound)), cancellation);
        await Task.WhenAll(meter, AuditEachRequestAsync(meter, cancellation));
        _privateBytes = Math.Max(_privateBytes, processes.Max(MemberMemory.AnonymousBytesOf));
        return await meter;
    }

    private async Task<EndpointReply> NextAsync(int client, CancellationToken cancellation)
    {
        var added = _added[client];
        var (group, change) = added.Count < ServersPerClient ? (Random.Shared.Next(load.Groups), 1) : (added.Dequeue(), -1);
        var reply = await SendAsync(client, group, change, cancellation);
        if (change > 0 && reply.Outcome == OperationOutcome.Ok)
            added.Enqueue(group);
        return reply;
    }

    private async Task AuditEachRequestAsync(Task until, CancellationToken cancellation)
    {
        for (var change = 1; change < 0 || !until.IsCompleted; change = -change)
        {
            if ((await SendAsync(client: 0, load.Groups, change, cancellation)).Outcome != OperationOutcome.Ok)
                return;
            await CheckAsync(load.Groups, cancellation);
            await Task.WhenAny(until, Task.Delay(AuditPause, cancellation));
        }
    }

    private async Task<EndpointReply> SendAsync(int client, int group, int change, CancellationToken cancellation)
    {
        var id = Random.Shared.GetHexString(32);
        if (group >= CheckedGroups && group != load.Groups)
            return await ScaleAsync(client, id, group, change, cancellation);
        var request = new ScalingRequest(id, $"group-{group}", change);
        _audit.Sent(request);
        var reply = await ScaleAsync(client, id, group, change, cancellation);
        _audit.Ended(request, reply.Outcome);
        return reply;
    }

    private async Task CheckAsync(int group, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await _audit.ReadAsync($"group-{group}", () => SizeAsync(group, cancellation));
                return;
            }
            catch (HttpRequestException) when (attempt < ReadAttempts)
            {
                // Retry, because a cold node under full load may time out.
            }
        }
    }
}

/// <summary>The load of <see cref="ScalingRun"/>. At least <c>Stored</c> requests are executed before the first window.</summary>
internal sealed record ScalingLoad(int Clients, int Groups, int Stored, TimeSpan WarmUp, TimeSpan Window) : IWorkload
{
    public bool ToOwners { get; init; }

    public string Title => $"{Clients} clients, {Groups} groups{(ToOwners ? ", to owners" : "")}";
}
