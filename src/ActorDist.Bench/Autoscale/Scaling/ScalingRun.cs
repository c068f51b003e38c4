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
internal abstract class ScalingRun(ISystemUnderTest system, ScalingLoad load, IProgress<string> progress) : IWorkloadRun<ScalingLoad>
{
    private const int ServersPerClient = 3;
    private const int CheckedGroups = 100;
    private const int ReadAttempts = 10;
    private static readonly TimeSpan AuditPause = TimeSpan.FromMilliseconds(100);

    private readonly Queue<int>[] _added = [.. Enumerable.Range(0, load.Clients).Select(_ => new Queue<int>())];
    private readonly ScalingAudit _audit = new();
    private long _measured;
    private double? _operations = 0;

    /// <summary>Operations of the store in the measured windows, including retries and convergence.</summary>
    public double? OperationsPerRequest => _measured == 0 ? null : _operations / _measured;

    /// <summary>The most private memory of any member at the end of a window.</summary>
    public long PrivateBytes { get; private set; }

    public BusiestMember? Busiest { get; init; }

    private IEnumerable<int> Checked => Enumerable.Range(0, Math.Min(load.Groups, CheckedGroups)).Append(load.Groups);

    public async Task PrepareAsync(CancellationToken cancellation)
    {
        progress.Report($"creating {load.Groups} groups");
        await AutoscaleCluster.ForEachAsync(Enumerable.Range(0, load.Groups + 1), CreateAsync, cancellation);
        // Give each checked group one server first. An empty group would ignore a repeated removal and so hide it.
        foreach (var group in Checked)
            await SendAsync(client: 0, group, change: 1, cancellation);
        for (var stored = (await RunAsync(TimeSpan.Zero, load.WarmUp, cancellation)).Done; stored < load.Stored;)
        {
            progress.Report($"{stored} of {load.Stored} requests stored");
            var meter = await RunAsync(TimeSpan.Zero, load.Window, cancellation);
            stored += meter.Done > 0 ? meter.Done : throw new ClusterException($"{system.Name} executes no requests: {meter.FirstError}");
        }

        if (Busiest is null)
            return;
        progress.Report("measuring the idle cost");
        await Busiest.MeasureIdleAsync(cancellation);
    }

    public async Task<Measurement> MeasureAsync(ScalingLoad workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        var before = await OperationsAsync(cancellation);
        var meter = await RunAsync(warmUp, load.Window, cancellation);
        _operations += await OperationsAsync(cancellation) - before;
        _measured += meter.Done;
        Busiest?.Add(meter, load.Window);
        foreach (var group in Checked)
            await CheckAsync(group, cancellation);
        if (_audit.Result().Judgement is { Verdict: not Verdict.Held } audit)
            throw new ClusterException($"The audit of {system.Name} did not pass: {audit.Sentence}");
        return Measurement.Of(meter, load.Window);
    }

    protected abstract ValueTask CreateAsync(int group, CancellationToken cancellation);

    protected abstract Task<EndpointReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation);

    protected abstract Task<int> SizeAsync(int group, CancellationToken cancellation);

    protected abstract Task<double?> OperationsAsync(CancellationToken cancellation);

    private async Task<LoadMeter> RunAsync(TimeSpan warmUp, TimeSpan window, CancellationToken cancellation)
    {
        var meter = new MeteredClients(system.Members, load.Clients)
            .RunAsync(warmUp, window, MeteredClients.OneAfterAnother((client, _, bound) => NextAsync(client, bound)), cancellation);
        await Task.WhenAll(meter, AuditEachRequestAsync(meter, cancellation));
        PrivateBytes = Math.Max(PrivateBytes, system.Members.Max(member => MemberMemory.Of(member).AnonymousBytes));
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
    public string Title => $"{Clients} clients, {Groups} groups";
}
