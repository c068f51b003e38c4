using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Sends additions and removals with the demo's client, and checks each with the demo's auditor.</summary>
internal sealed class ScalingLoad : ITrafficLoad
{
    /// <summary>
    /// How long open requests get to finish. With the audit and the cleanup, it must fit in the time that a command gets after Ctrl+C.
    /// </summary>
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(20);

    /// <summary>It exceeds the 30 s for which a group waits if the cloud keeps listing a deleted server.</summary>
    private static readonly TimeSpan AuditTimeout = TimeSpan.FromSeconds(45);

    private readonly ClusterHome _home;
    private readonly CancellationTokenSource _abandon = new();
    private readonly Auditor _auditor = new() { OutageTimeout = TimeSpan.MaxValue };
    private readonly string _name = $"t{Random.Shared.Next():x8}";
    private readonly TrafficGroups _groups;
    private readonly TrafficTenant _tenant;
    private readonly GroupSupply _supply;
    private readonly TrafficMeter _meter = new();
    private readonly ConcurrentDictionary<Uri, string> _names = new();
    private readonly RequestFlow _flow;
    private readonly List<Task> _open = [];
    private string? _wrongAnswer;
    private (string Verdict, string Sentence)? _judged;

    public ScalingLoad(ClusterHome home, TrafficOptions options)
    {
        _home = home;
        _flow = new RequestFlow([], Stopwatch.StartNew())
        {
            Auditor = _auditor,
            GiveUpAfter = TimeSpan.MaxValue,
            Attempted = (request, node, reply, took) =>
                _meter.Attempted(request.RequestId, _names[node.Address], reply, DateTimeOffset.UtcNow - took, DateTimeOffset.UtcNow),
        };
        _groups = new TrafficGroups(_name);
        _tenant = new TrafficTenant(_flow.NextTarget);
        _supply = new GroupSupply(_name, options, _groups, _tenant);
    }

    public TrafficSeconds Seconds => _meter.Seconds;

    public bool MustStop => Violation is not null;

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

    public async Task PrepareAsync(CancellationToken stop)
    {
        if ((await UseReadyNodesAsync(stop)).Count == 0)
            throw new ClusterException("No node is ready for requests. Start the nodes with: cluster.sh up");
        await Console.Error.WriteLineAsync($"Preparing the groups of the tenant {TrafficTenant.Name} ...");
        await _tenant.DeleteGroupsAsync(stop);
        await _supply.PrepareAsync(stop);
        await _supply.WarmUpAsync(Start, stop);
        Seconds.Begin();
    }

    public bool TryStart(TimeSpan now, CancellationToken stop)
    {
        if (_supply.Next(now) is not { } request)
            return false;

        Start(request);
        return true;
    }

    public Task FindNodesAsync() => UseReadyNodesAsync(CancellationToken.None);

    public async Task DrainAsync()
    {
        await _supply.EndAsync();
        _abandon.CancelAfter(DrainTimeout);
        await Task.WhenAll(_open);
    }

    public async Task AuditAsync(Action announce, string? shortfall)
    {
        if (Violation is not null)
            return;

        announce();
        _judged = await JudgeAsync(shortfall);

        // A cloud with real servers gets tidied up. Otherwise the groups stay for inspection, as does the evidence of a violation.
        var areServersSimulated = _home.Cloud is { Spec.Servers: null };
        if (Violation is null && !areServersSimulated)
            await _tenant.DeleteGroupsAsync(CancellationToken.None);
    }

    public TrafficStatus Status(string state, DateTimeOffset startedAt, int rate) =>
        _meter.Status(state, startedAt, rate, Violation is { } violation ? ("violated", violation) : _judged);

    public void Dispose()
    {
        _supply.Dispose();
        _abandon.Dispose();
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

    private void Start(ScalingRequest request)
    {
        _open.RemoveAll(task => task.IsCompletedSuccessfully);
        _meter.Sent(request, DateTimeOffset.UtcNow);
        _open.Add(SendAsync(request, _abandon.Token));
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
    private async Task<(string, string)> JudgeAsync(string? shortfall)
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
        if (shortfall is not null)
            sentence += $" {shortfall}";
        return (verdict, sentence);
    }

    private async Task ResendAsync(ScalingRequest request, CancellationToken cancellation)
    {
        if (await _flow.RepeatAsync(request, cancellation) is { } reply && reply.Effect != request)
            _wrongAnswer = $"{request.RequestId} was acknowledged, but its retry returned: {reply.Error ?? $"{reply.Effect}"}";
    }
}
