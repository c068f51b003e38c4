using System.Diagnostics;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.AppChecks.Models;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Runs the check of <c>lab test</c> on a cluster that the user breaks. It audits whenever no node is paused or cut off, so that the page
/// shows a loss soon after the fault.
/// </summary>
internal sealed class CheckSender : IAppSender
{
    /// <summary>The history stays in memory.</summary>
    private const int MaxWrites = 200_000;

    private static readonly TimeSpan AuditInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly DateTimeOffset _began = DateTimeOffset.UtcNow;
    private readonly CancellationTokenSource _ending = new();
    private readonly ClusterHome _home;
    private readonly CheckClient _client;
    private HashSet<string> _withoutHttp = [];
    private Task _auditing = Task.CompletedTask;

    /// <exception cref="ClusterException">A header is invalid.</exception>
    public CheckSender(string home, CheckDefinition definition)
    {
        _home = new ClusterHome(home);
        _client = new CheckClient(definition, new Random()) { Timeout = TimeSpan.FromSeconds(15) };
        Tally = new AppTally(new AppAnswers(0, 0, 0)
        {
            Routes = [$"{definition.Write}", $"{definition.Read}"],
            Expect = definition.Plan.Expect,
            Claim = definition.Model.Claim,
            Unverified = "the writes have not been read again yet.",
        });
        _client.Retrying = Tally.Seconds.Retried;
    }

    public AppTally Tally { get; }

    public bool IsFull => _client.History.WriteCount >= MaxWrites;

    public async Task PrepareAsync(IReadOnlyList<NodeSpec> running, CancellationToken stop)
    {
        if (await new RouteTrial(_client, stop).RunAsync(running) is { } failure)
            throw new ClusterException($"{failure}");

        // A node that is still starting refuses connections too, but will serve the routes later.
        var refusing = running.Except(_client.Nodes).Select(node => _home.Node(node.Name)).ToList();
        var areReady = await Task.WhenAll(refusing.Select(node => node.Client.IsReadyAsync(stop)));
        _withoutHttp = [.. refusing.Where((_, index) => areReady[index]).Select(node => node.Name)];
        _auditing = KeepAuditingAsync(_ending.Token);
    }

    public void Use(IReadOnlyList<NodeSpec> running) => _client.Nodes = [.. running.Where(node => !_withoutHttp.Contains(node.Name))];

    public async Task SendAsync(CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        var step = await _client.StepAsync(stop);
        var mustShowWrite = _client.Definition.Model is SetCheck { MayLag: false };
        if (step.Write.Acknowledgement is null || step.IsReadFailed)
            Tally.Failed(step.Answer);
        else if (mustShowWrite && step.Read?.Values.Contains(step.Write.Value) is false)
            Tally.Wrong(step.Answer);
        else
            Tally.Succeeded(step.Answer, clock.Elapsed);
    }

    /// <summary>A read proves nothing about a fault that has not ended, or that comes after it.</summary>
    public async Task AuditAsync(Action announce)
    {
        announce();
        await _ending.CancelAsync();
        await _auditing;

        var areReady = await Polling.UntilAsync(AreReadyAsync, ReadyTimeout, Pause, CancellationToken.None);
        if (await StableStateAsync() is not { } before)
        {
            Tally.SetUnverified("a pause or a cut link was still in effect at the end. Repair the cluster first.");
            return;
        }

        if (!areReady || ServingNodes().Count == 0)
        {
            Tally.SetUnverified("a node was not ready at the end, so it could not be read.");
            return;
        }

        var result = await new CheckAudit(_client).RunAsync(_client.History.Keys, ServingNodes(), CancellationToken.None);
        var isUnchanged = string.Equals(before, await StableStateAsync(), StringComparison.Ordinal);
        await ReportAsync(result.Violation);
        if (!isUnchanged)
            Tally.SetUnverified("a node or a link failed during the final reads.");
        else if (result.UnreadKeys > 0)
            Tally.SetUnverified($"{result.UnreadKeys} keys could not be read again through every node.");
        else
            Tally.SetUnverified(null);
    }

    public void Dispose()
    {
        _ending.Cancel();
        _ending.Dispose();
        _client.Dispose();
    }

    /// <summary>Reads the keys that have changed, and all keys after a fault or a repair. It ends at the first violation.</summary>
    private async Task KeepAuditingAsync(CancellationToken ending)
    {
        var audit = new CheckAudit(_client) { Timeout = TimeSpan.FromSeconds(15) };
        string? auditedState = null;
        var auditedAt = 0.0;
        try
        {
            while (Tally.Totals.Finding is null)
            {
                await Task.Delay(AuditInterval, ending);
                if (await StableStateAsync() is not { } state || !await AreReadyAsync(ending))
                    continue;

                var now = _client.Now;
                var since = string.Equals(state, auditedState, StringComparison.Ordinal) ? auditedAt : 0;
                var keys = _client.History.Keys.Where(key => key.HasChangedSince(since)).ToList();
                var result = await audit.RunAsync(keys, ServingNodes(), ending);

                // A replica may lag for as long as it is cut off, so an audit that a fault has interrupted proves no loss.
                if (!string.Equals(state, await StableStateAsync(), StringComparison.Ordinal))
                    continue;

                await ReportAsync(result.Violation);
                auditedState = result.UnreadKeys == 0 ? state : null;
                auditedAt = now;
            }
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            // The final audit takes over.
        }
    }

    private async Task ReportAsync(Violation? violation)
    {
        if (violation is null)
            return;

        var story = Story.Tell(violation, await FaultHistory.ReadAsync(_home, _began));
        Tally.SetViolation(violation, [.. story.Select(step => new StoryStep(_began.AddSeconds(step.Seconds), step.What, step.Detail))]);
    }

    private List<NodeSpec> ServingNodes() =>
    [
        .. _home.Running.Select(node => node.Spec)
            .Where(node => _home.Spec.App!.GetsTraffic(node.Number) && !_withoutHttp.Contains(node.Name)),
    ];

    private async Task<bool> AreReadyAsync(CancellationToken cancellation)
    {
        _home.Reload();
        var ready = await Task.WhenAll(_home.Running.Select(node => node.Client.IsReadyAsync(cancellation)));
        return !ready.Contains(false);
    }

    /// <summary>Changes with every fault. Null while a node is paused, silent or cut off.</summary>
    private async Task<string?> StableStateAsync()
    {
        _home.Reload();
        var nodes = _home.Alive;
        if (nodes.Any(node => node.State == NodeState.Paused))
            return null;

        var views = await Task.WhenAll(nodes.Select(node => node.Client.HealthAsync(CancellationToken.None)));
        if (Array.Exists(views, view => view is null || view.Commands.Count > 0))
            return null;

        return $"{string.Join(' ', nodes.Select(node => node.Identity))} {FaultLog.Read(_home).LastOrDefault()?.At:O}";
    }
}
