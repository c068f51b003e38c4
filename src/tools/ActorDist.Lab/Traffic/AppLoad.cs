using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>The traffic to an application: its requests, which go to the running nodes in turn, and the watched path.</summary>
internal sealed class AppLoad : ITrafficLoad
{
    private const int MaxOpen = 2000;

    private static readonly TimeSpan WatchTimeout = TimeSpan.FromSeconds(3);

    private readonly List<Task> _open = [];
    private readonly ClusterHome _home;
    private readonly AppRoute? _watch;
    private readonly AppCaller _watcher;
    private readonly IAppSender _sender;
    private NodeSpec[] _nodes = [];
    private Task _watching = Task.CompletedTask;

    /// <summary>Checks the requests. Their gaps are filled from the projects' <c>actordist.json</c>.</summary>
    /// <exception cref="ClusterException">They have no route, or are invalid.</exception>
    public AppLoad(ClusterHome home, AppRequests typed)
    {
        _home = home;
        var requests = typed.Complete(home.Spec.App!);
        _sender = requests.IsChecked ? new CheckSender(home.Folder, new CheckDefinition(requests.Check)) : new RouteSender(requests.Plain);
        _watcher = new AppCaller(requests.IsChecked ? requests.Check.Headers : requests.Plain.Headers, WatchValues);
        if (requests.Plain.Watch is not { } watched)
            return;

        _watch = AppRoute.Parse(watched).Fill(new Dictionary<string, string>(StringComparer.Ordinal));
        if (_watch.Method != HttpMethod.Get)
            throw new ClusterException($"The watched route is only read, so '{watched}' must be a path.");
    }

    public TrafficSeconds Seconds => _sender.Tally.Seconds;

    /// <summary>Wrong answers are counted, so that the user can watch them end.</summary>
    public bool MustStop => _sender.IsFull;

    private static Dictionary<string, string> WatchValues { get; } = CreateWatchValues();

    /// <summary>The calls that traffic makes if the user names none.</summary>
    /// <exception cref="ClusterException">A project's file is invalid.</exception>
    public static IReadOnlyList<string> DefaultRoutesOf(AppSpec app)
    {
        var requests = new AppRequests(new TrafficPlan(), new CheckPlan()).Complete(app);
        return requests.Check is { Write: { } write, Read: { } read } ? [write, read] : requests.Plain.Routes;
    }

    public async Task PrepareAsync(CancellationToken stop)
    {
        await FindNodesAsync();
        if (_nodes.Length == 0)
            throw new ClusterException("No node is running. Start them with: cluster.sh up");
        await _sender.PrepareAsync(_nodes, stop);
    }

    public bool TryStart(TimeSpan now, CancellationToken stop)
    {
        if (Seconds.Open >= MaxOpen)
            return false;

        Seconds.Sent();
        _open.RemoveAll(request => request.IsCompletedSuccessfully);
        _open.Add(_sender.SendAsync(stop));
        return true;
    }

    /// <summary>It does not wait for the watched path, which a paused node would delay.</summary>
    public Task FindNodesAsync()
    {
        _home.Reload();
        _nodes = [.. _home.Running.Select(node => node.Spec)];
        _sender.Use(_nodes);
        if (_watching.IsCompletedSuccessfully)
            _watching = WatchAsync();
        return Task.CompletedTask;
    }

    public Task DrainAsync() => Task.WhenAll(_open);

    public async Task AuditAsync(Action announce, string? shortfall)
    {
        await _sender.AuditAsync(announce);

        // Read once more, so that the watched answers include every request.
        await _watching;
        await WatchAsync();
    }

    public TrafficStatus Status(string state, DateTimeOffset startedAt, int rate)
    {
        var totals = _sender.Tally.Totals;
        return new TrafficStatus(state, startedAt, rate, totals.ToAudit(), Seconds.Samples, []) { Answers = totals };
    }

    public void Dispose()
    {
        _sender.Dispose();
        _watcher.Dispose();
    }

    /// <summary>The watched path has no placeholders, but the headers may.</summary>
    private static Dictionary<string, string> CreateWatchValues()
    {
        var names = new CheckNames(new Random());
        return names.OfWrite(names.OfKey(0), number: 0, value: 0, context: null);
    }

    private async Task WatchAsync()
    {
        if (_watch is null)
            return;

        var answers = await Task.WhenAll(_nodes.Select(node => _watcher.SendAsync(node, _watch, WatchValues, WatchTimeout)));
        _sender.Tally.SetWatched(answers.OfType<AppAnswer>());
    }
}
