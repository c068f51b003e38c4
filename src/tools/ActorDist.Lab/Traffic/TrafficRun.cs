using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Sends additions and removals at a steady rate with the demo's client, and checks each with the demo's auditor.</summary>
internal sealed class TrafficRun
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long open requests get to finish. With the audit and the cleanup, it must fit in the 90 s that a command gets after Ctrl+C.
    /// </summary>
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(20);

    /// <summary>It exceeds the 30 s for which a group waits if the cloud keeps listing a deleted server.</summary>
    private static readonly TimeSpan AuditTimeout = TimeSpan.FromSeconds(45);

    private readonly ClusterHome _home;
    private readonly TrafficOptions _options;
    private readonly DateTimeOffset _startedAt = DateTimeOffset.UtcNow;
    private readonly Auditor _auditor = new() { OutageTimeout = TimeSpan.MaxValue };
    private readonly string _name = $"t{Random.Shared.Next():x8}";
    private readonly TrafficGroups _groups;
    private readonly TrafficTenant _tenant;
    private readonly TrafficPacer _pacer;
    private readonly TrafficMeter _meter = new();
    private readonly ConcurrentDictionary<Uri, string> _names = new();
    private readonly RequestFlow _flow;
    private readonly List<Task> _open = [];
    private string? _wrongAnswer;

    public TrafficRun(ClusterHome home, TrafficOptions options)
    {
        _home = home;
        _options = options;
        _flow = new RequestFlow([], Stopwatch.StartNew())
        {
            Auditor = _auditor,
            GiveUpAfter = TimeSpan.MaxValue,
            Attempted = (request, node, reply, took) =>
                _meter.Attempted(request.RequestId, _names[node.Address], reply, DateTimeOffset.UtcNow - took, DateTimeOffset.UtcNow),
        };
        _groups = new TrafficGroups(_name);
        _tenant = new TrafficTenant(_flow.NextTarget);
        _pacer = new TrafficPacer(_name, options, _groups, _tenant, _meter);
    }

    private string? Violation
    {
        get
        {
            if (!_auditor.Audit.IsViolated)
                return _wrongAnswer ?? _flow.WrongAnswers.FirstOrDefault();

            var sentence = _auditor.Audit.Result().Judgement.Sentence;
            if (_auditor.MissingGroups.FirstOrDefault() is { } missing)
                sentence += $" {missing} no longer exists. Unless another client deleted it, the cluster has lost it.";
            return sentence;
        }
    }

    /// <summary>Sends until the duration is over, a stop is requested or the audit fails. Returns the final audit in each case.</summary>
    /// <param name="report">Called each second, and once more when the final audit begins.</param>
    /// <param name="stop">Ends the sending.</param>
    /// <exception cref="ClusterException">No node is ready, or traffic is already running.</exception>
    public async Task<TrafficStatus> RunAsync(Action<TrafficStatus>? report, CancellationToken stop)
    {
        _ = _home.Spec;
        using var claim = TrafficFiles.Claim(_home);
        if ((await UseReadyNodesAsync(stop)).Count == 0)
            throw new ClusterException("No node is ready for requests. Start the nodes with: cluster.sh up");
        await Console.Error.WriteLineAsync($"Preparing the groups of the tenant {TrafficTenant.Name} ...");
        await _tenant.DeleteGroupsAsync(stop);
        await _pacer.PrepareAsync(stop);
        Publish("running");

        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var abandon = new CancellationTokenSource();
        await _pacer.WarmUpAsync(request => Start(request, abandon.Token), stop);
        var sending = SendAsync(abandon, enough.Token);
        var balancing = Task.CompletedTask;
        using var seconds = new PeriodicTimer(Second);
        while (!sending.IsCompleted)
        {
            await seconds.WaitForNextTickAsync(CancellationToken.None);
            _meter.EndSecond(DateTimeOffset.UtcNow);
            Report("running");
            if (Violation is not null || TrafficFiles.IsStopRequested(_home))
                await enough.CancelAsync();
            if (balancing.IsCompletedSuccessfully)
                balancing = UseReadyNodesAsync(CancellationToken.None);
        }

        await (balancing.IsFaulted ? balancing : sending);
        if (Violation is not null)
            return Publish("ended");
        Report("auditing");
        var judged = await AuditAsync();

        // A cloud with real servers gets tidied up. Otherwise the groups stay for inspection, as does the evidence of a violation.
        var areServersSimulated = _home.Cloud is { Spec.Servers: null };
        if (Violation is null && !areServersSimulated)
            await _tenant.DeleteGroupsAsync(CancellationToken.None);
        return Publish("ended", judged);

        void Report(string state)
        {
            var status = Publish(state);
            report?.Invoke(status);
        }
    }

    private TrafficStatus Publish(string state, (string, string)? judged = null)
    {
        var status = _meter.Status(state, _startedAt, _options.Rate, Violation is { } violation ? ("violated", violation) : judged);
        TrafficFiles.Write(_home, status);
        return status;
    }

    /// <summary>Acts as a load balancer's health check. It rereads the folder to find added nodes.</summary>
    private async Task<IReadOnlyList<NodeProcess>> UseReadyNodesAsync(CancellationToken cancellation)
    {
        var running = new ClusterHome(_home.Folder).Running;
        var answers = await Task.WhenAll(running.Select(node => node.Client.IsReadyAsync(cancellation)));
        var ready = running.Where((_, i) => answers[i]).ToList();
        ready.ForEach(node => _names[node.Client.Address] = node.Name);
        if (ready.Count > 0)
            _flow.UseOnly(ready.Select(node => node.Client));
        return ready;
    }

    /// <summary>An open loop: a request that waits for its shard does not delay the next one.</summary>
    private async Task SendAsync(CancellationTokenSource abandon, CancellationToken enough)
    {
        await _pacer.RunAsync(request => Start(request, abandon.Token), enough);
        abandon.CancelAfter(DrainTimeout);
        await Task.WhenAll(_open);
    }

    private void Start(ScalingRequest request, CancellationToken abandon)
    {
        _open.RemoveAll(task => task.IsCompletedSuccessfully);
        _meter.Sent(request, DateTimeOffset.UtcNow);
        _open.Add(SendAsync(request, abandon));
    }

    private async Task SendAsync(ScalingRequest request, CancellationToken abandon)
    {
        try
        {
            await _flow.SendAsync(request, abandon);
        }
        catch (OperationCanceledException) when (abandon.IsCancellationRequested)
        {
            _auditor.Audit.Missed($"Requests such as {request.RequestId} were still open {DrainTimeout.TotalSeconds:0} s after the end.");
            return;
        }

        if (!_flow.Forget(request.RequestId))
            return;
        var surplus = SurplusAfter(request);
        _meter.Checked(request, surplus);
        if (surplus == 0)
            _groups.Release(request);
    }

    /// <summary>A request whose group is gone counts as lost. The size 0 would make a removal look repeated.</summary>
    private int SurplusAfter(ScalingRequest request) =>
        _auditor.MissingGroups.Contains(request.GroupId) ? -request.Change : _auditor.Audit.SurplusOf(request.GroupId);

    /// <summary>Resends the oldest IDs, whose shards may have moved. Then reads every group through every node and in the cloud.</summary>
    private async Task<(string, string)> AuditAsync()
    {
        foreach (var group in _groups.Names())
            _auditor.Audit.Include(group);

        using var bound = new CancellationTokenSource(AuditTimeout);
        var oldest = _groups.Oldest();
        try
        {
            if (await UseReadyNodesAsync(bound.Token) is [_, ..] ready)
            {
                await Task.WhenAll(oldest.Select(request => ResendAsync(request, bound.Token)));
                await _auditor.FinishAsync(ready, _home.Cloud, bound.Token);
            }
            else
            {
                _auditor.Audit.Missed("No node was ready for the final audit.");
            }
        }
        catch (OperationCanceledException)
        {
            _auditor.Audit.Missed("The nodes and the cloud did not confirm the final sizes in time. Is a cloud fault still on?");
        }
        catch (HttpRequestException e)
        {
            _auditor.Audit.Missed($"The cloud's ledger could not be read: {e.Message}");
        }

        foreach (var request in oldest)
            _meter.Checked(request, SurplusAfter(request), isResent: true);
        var result = _auditor.Audit.Result();
        var verdict = result.Judgement.Verdict.ToString().ToLowerInvariant();
        var sentence = result.Judgement.Sentence;
        if (verdict is "held")
            sentence += $" {result.Totals}.";
        if (_home.Cloud is null)
            sentence += " The servers were not checked, because only the local cloud has a ledger.";
        if (_pacer.Shortfall() is { } shortfall)
            sentence += $" {shortfall}";
        return (verdict, sentence);
    }

    private async Task ResendAsync(ScalingRequest request, CancellationToken cancellation)
    {
        if (await _flow.RepeatAsync(request, cancellation) is { } reply && reply.Effect != request)
            _wrongAnswer = $"{request.RequestId} was acknowledged, but its retry returned: {reply.Error ?? $"{reply.Effect}"}";
    }
}

/// <summary>Requests per second, and for how long. Without a duration, traffic runs until it is stopped.</summary>
internal sealed record TrafficOptions(int Rate, TimeSpan? Duration = null);
