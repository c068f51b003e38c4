using System.Diagnostics;
using System.Security.Cryptography;
using ActorDist.Harness.Applications;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Sends any routes as load. It sees only each request's own answer, so it cannot tell whether a write has survived.</summary>
internal sealed class RouteSender : IAppSender
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(60);

    private readonly string _runId = RandomNumberGenerator.GetHexString(6, lowercase: true);
    private readonly TrafficPlan _plan;
    private readonly AppRoute[] _routes;
    private readonly AppCaller _caller;
    private volatile IReadOnlyList<NodeSpec> _nodes = [];
    private int _number;

    /// <exception cref="ClusterException">The plan has no route, or is invalid.</exception>
    public RouteSender(TrafficPlan plan)
    {
        _plan = plan;
        if (plan.Routes.Count == 0)
        {
            throw new ClusterException($"Name a write and a read of the application, as in: cluster.sh traffic {CheckDefinition.Example}. "
                + $"For any other call, use --route. To make them the default, add them to {AppFile.Name} beside the project.");
        }

        if (plan.Expect is "")
            throw new ClusterException("The expected text is empty, so every answer would contain it. Give a text, or leave it out.");

        _routes = [.. plan.Routes.Select(route => AppRoute.Parse(route, plan.Body))];
        foreach (var text in plan.Routes.Append(plan.Body ?? "").Append(plan.Expect ?? ""))
            _ = Placeholders.Fill(text, AppRoute.ValuesOf(_runId, 1));

        _caller = new AppCaller(plan.Headers, AppRoute.ValuesOf(_runId, 1));
        var hasWrite = Array.Exists(_routes, route => !route.IsRead);
        Tally = new AppTally(new AppAnswers(0, 0, 0)
        {
            Routes = [.. _routes.Select(route => $"{route}")],
            Expect = plan.Expect,
            Unverified = hasWrite ? "no write was read again. For that, pass --write and --read." : null,
        });
    }

    public AppTally Tally { get; }

    public bool IsFull => false;

    public Task PrepareAsync(IReadOnlyList<NodeSpec> running, CancellationToken stop) => Task.CompletedTask;

    public void Use(IReadOnlyList<NodeSpec> running) => _nodes = running;

    /// <summary>Each step and each retry goes to the next node.</summary>
    public async Task SendAsync(CancellationToken stop)
    {
        var turn = ++_number;
        var values = AppRoute.ValuesOf(_runId, turn);
        var clock = Stopwatch.StartNew();
        AppAnswer answer = null!;
        foreach (var route in _routes)
        {
            answer = await CallAsync(route);
            while (_plan.Retry && answer.IsTransient && clock.Elapsed < RetryTime && !stop.IsCancellationRequested)
            {
                await Task.Delay(RetryPause, CancellationToken.None);
                Tally.Seconds.Retried();
                answer = await CallAsync(route);
            }

            if (!answer.IsSuccess)
                break;
        }

        if (!answer.IsSuccess)
            Tally.Failed(answer);
        else if (_plan.Expect is { } expected && !answer.Text.Contains(Placeholders.Fill(expected, values), StringComparison.Ordinal))
            Tally.Wrong(answer);
        else
            Tally.Succeeded(answer, clock.Elapsed);

        // Like a load balancer, this skips nodes that do not listen, such as console workers.
        async Task<AppAnswer> CallAsync(AppRoute route)
        {
            var nodes = _nodes;
            for (var tried = 0; tried < nodes.Count; tried++)
            {
                turn++;
                if (await _caller.SendAsync(nodes[turn % nodes.Count], route, values, CallTimeout) is { } received)
                    return received;
            }

            return new AppAnswer("any node", $"{route.Fill(values)}", Status: null, "No running node listens on its HTTP port.");
        }
    }

    public Task AuditAsync(Action announce) => Task.CompletedTask;

    public void Dispose() => _caller.Dispose();
}
