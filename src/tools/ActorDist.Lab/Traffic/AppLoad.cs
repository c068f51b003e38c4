using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Sends requests to an application through its running nodes in turn, and counts the answers.</summary>
internal sealed class AppLoad : ITrafficLoad
{
    private const int MaxOpen = 2000;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan WatchTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(60);

    private readonly string _runId = RandomNumberGenerator.GetHexString(6, lowercase: true);
    private readonly List<Task> _open = [];
    private readonly ConcurrentQueue<AcknowledgedWrite> _writes = [];
    private readonly ClusterHome _home;
    private readonly TrafficPlan _plan;
    private readonly AppRoute[] _routes;
    private readonly AppRoute? _watch;
    private readonly AppCaller _caller;
    private readonly AppTally _tally;
    private volatile NodeSpec[] _nodes = [];
    private Task _watching = Task.CompletedTask;
    private int _number;

    /// <summary>Checks the plan. Its gaps are filled from the projects' <c>actordist.json</c>.</summary>
    /// <exception cref="ClusterException">It has no route, or is invalid.</exception>
    public AppLoad(ClusterHome home, TrafficPlan typed)
    {
        _home = home;
        _plan = typed.Over(PlanOf(home.Spec.App!));
        if (_plan.Routes.Count == 0)
        {
            throw new ClusterException("Name a route of the application, as in: cluster.sh traffic --route \"PUT /orders/{id}\". "
                + $"To make it the default, add it to {AppFile.Name} beside the project.");
        }

        if (_plan.Expect is "")
            throw new ClusterException("The expected text is empty, so every answer would contain it. Give a text, or leave it out.");

        _routes = [.. _plan.Routes.Select(route => AppRoute.Parse(route, _plan.Body))];
        _watch = _plan.Watch is null ? null : AppRoute.Parse(_plan.Watch).Fill(new Dictionary<string, string>(StringComparer.Ordinal));
        if (_watch is not null && _watch.Method != HttpMethod.Get)
            throw new ClusterException($"The watched route is only read, so '{_plan.Watch}' must be a path.");
        foreach (var text in _plan.Routes.Append(_plan.Body ?? "").Append(_plan.Expect ?? ""))
            _ = Placeholders.Fill(text, AppRoute.ValuesOf(_runId, 1));

        _caller = new AppCaller(_plan.Headers);
        _tally = new AppTally(new AppAnswers(0, 0, 0)
        {
            Routes = [.. _routes.Select(route => $"{route}")],
            Expect = _plan.Expect,
            Unverified = HasWrite ? Obstacle ?? "the writes have not been read again yet." : null,
        });
    }

    public TrafficSeconds Seconds => _tally.Seconds;

    /// <summary>Wrong answers are counted, so that the user can watch them end.</summary>
    public bool MustStop => false;

    private bool HasWrite => Array.Exists(_routes, route => !route.IsRead);

    private bool ReadsAgain => HasWrite && _plan.Expect is not null && Obstacle is null;

    private string? Obstacle => AppFinalReads.ObstacleIn(_routes, _plan.Expect ?? "");

    /// <summary>The traffic of the project whose file has the most routes.</summary>
    public static TrafficPlan PlanOf(AppSpec app) =>
        app.Builds.Select(build => AppFile.Beside(build.Project).Traffic).MaxBy(plan => plan.Routes.Count)!;

    public async Task PrepareAsync(CancellationToken stop)
    {
        await FindNodesAsync();
        if (_nodes.Length == 0)
            throw new ClusterException("No node is running. Start them with: cluster.sh up");
    }

    public bool TryStart(TimeSpan now, CancellationToken stop)
    {
        if (Seconds.Open >= MaxOpen)
            return false;

        Seconds.Sent();
        _open.RemoveAll(request => request.IsCompletedSuccessfully);
        _open.Add(SendAsync(++_number, stop));
        return true;
    }

    /// <summary>It does not wait for the watched path, which a paused node would delay.</summary>
    public Task FindNodesAsync()
    {
        _home.Reload();
        _nodes = [.. _home.Running.Select(node => node.Spec)];
        if (_watching.IsCompletedSuccessfully)
            _watching = WatchAsync();
        return Task.CompletedTask;
    }

    public Task DrainAsync() => Task.WhenAll(_open);

    public async Task AuditAsync(Action announce, string? shortfall)
    {
        if (ReadsAgain && !_writes.IsEmpty)
        {
            announce();
            _tally.SetFinalReads(await ReadAgainAsync());
        }

        // Read once more, so that the watched answers include every request.
        await _watching;
        await WatchAsync();
    }

    public TrafficStatus Status(string state, DateTimeOffset startedAt, int rate)
    {
        var totals = _tally.Totals;
        return new TrafficStatus(state, startedAt, rate, totals.ToAudit(), Seconds.Samples, []) { Answers = totals };
    }

    public void Dispose() => _caller.Dispose();

    /// <summary>A read proves nothing about a fault that has not ended, or that comes after it.</summary>
    private async Task<FinalReadResult> ReadAgainAsync()
    {
        // A node that is starting refuses connections, like a worker without HTTP, and is the most likely to have lost something.
        var areReady = await Polling.UntilAsync(AreReadyAsync, RetryTime, RetryPause, CancellationToken.None);
        if (await StableStateAsync() is not { } before)
            return new FinalReadResult { Unverified = "a pause or a cut link was still in effect at the end. Repair the cluster first." };
        if (!areReady)
            return new FinalReadResult { Unverified = "a running node was not ready at the end, so it could not be read." };

        var result = await new AppFinalReads(_caller, _routes[^1], _plan.Expect!).RunAsync(_writes, _nodes);
        var isUnchanged = string.Equals(before, await StableStateAsync(), StringComparison.Ordinal);
        return isUnchanged ? result : result with { Unverified = "a node or a link failed during the final reads." };
    }

    private async Task<bool> AreReadyAsync(CancellationToken cancellation)
    {
        await FindNodesAsync();
        var ready = await Task.WhenAll(_home.Running.Select(node => node.Client.IsReadyAsync(cancellation)));
        return !ready.Contains(false);
    }

    /// <summary>Changes with every fault. Null while a node is paused, silent or cut off.</summary>
    private async Task<string?> StableStateAsync()
    {
        var nodes = _home.Alive;
        if (nodes.Any(node => node.State == NodeState.Paused))
            return null;

        var views = await Task.WhenAll(nodes.Select(node => node.Client.HealthAsync(CancellationToken.None)));
        if (Array.Exists(views, view => view is null || view.Commands.Count > 0))
            return null;
        return $"{string.Join(' ', nodes.Select(node => node.Identity))} {FaultLog.Read(_home).LastOrDefault()?.At:O}";
    }

    /// <summary>Each step and each retry goes to the next node.</summary>
    private async Task SendAsync(int number, CancellationToken stop)
    {
        var values = AppRoute.ValuesOf(_runId, number);
        var clock = Stopwatch.StartNew();
        var turn = number;
        var wasResent = false;
        AppAnswer answer = null!;
        foreach (var (index, route) in _routes.Index())
        {
            // The writes are acknowledged, whatever becomes of the read.
            if (index == _routes.Length - 1 && ReadsAgain)
                _writes.Enqueue(new AcknowledgedWrite(_runId, number, wasResent));

            answer = await CallAsync(route);
            while (_plan.Retry && answer.IsTransient && clock.Elapsed < RetryTime && !stop.IsCancellationRequested)
            {
                await Task.Delay(RetryPause, CancellationToken.None);
                Seconds.Retried();
                wasResent |= !route.IsRead;
                answer = await CallAsync(route);
            }

            if (!answer.IsSuccess)
                break;
        }

        _tally.Close(answer, _plan.Expect is null ? null : Placeholders.Fill(_plan.Expect, values), clock.Elapsed);

        // Like a load balancer, this skips nodes that do not listen, such as console workers.
        async Task<AppAnswer> CallAsync(AppRoute route)
        {
            var nodes = _nodes;
            for (var tried = 0; tried < nodes.Length; tried++)
            {
                turn++;
                if (await _caller.SendAsync(nodes[turn % nodes.Length], route, values, CallTimeout) is { } received)
                    return received;
            }

            return new AppAnswer("any node", $"{route.Fill(values)}", Status: null, "No running node listens on its HTTP port.");
        }
    }

    private async Task WatchAsync()
    {
        if (_watch is null)
            return;

        var values = AppRoute.ValuesOf(_runId, 0);
        var answers = await Task.WhenAll(_nodes.Select(node => _caller.SendAsync(node, _watch, values, WatchTimeout)));
        _tally.SetWatched(answers.OfType<AppAnswer>());
    }
}
