using ActorDist.Course.Experiments;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Web;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Tour;

/// <summary>
/// Runs one act at a time. Tour steps use the standing cluster. An experiment starts its own, which the dashboard shows meanwhile.
/// </summary>
/// <param name="standing">The standing cluster.</param>
/// <param name="reports">The folder of the reports.</param>
/// <param name="withClients">Whether background clients use the standing cluster between acts.</param>
internal sealed class Director(ClusterHome standing, string reports, bool withClients) : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly FreePlay _play = new(standing, new FaultSwitchLinks(() => standing.Nodes), new OperationFeed());
    private readonly Dictionary<string, ActBody> _verdicts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Act> _steps = new(StringComparer.Ordinal);
    private Scene _scene = new(standing, 0);
    private CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;
    private Act? _act;
    private int _runs;

    /// <summary>Completes when the current act has ended.</summary>
    public Task Running => _running;

    /// <summary>The live feed of client operations.</summary>
    public OperationFeed Feed => _play.Feed;

    /// <summary>The cluster that the dashboard shows.</summary>
    public Scene Scene => Volatile.Read(ref _scene);

    /// <summary>The experiment that runs, or the last one; null before the first.</summary>
    public ActBody? Act => _act?.View();

    /// <summary>The last run of each experiment that was done here.</summary>
    public IReadOnlyDictionary<string, ActBody> Verdicts
    {
        get
        {
            lock (_lock)
                return new Dictionary<string, ActBody>(_verdicts, StringComparer.Ordinal);
        }
    }

    /// <summary>Starts the standing cluster, and clients that work on it.</summary>
    /// <exception cref="ClusterException">It could not be started.</exception>
    public async Task StartAsync(ClusterSpec spec, IProgress<string> progress, CancellationToken cancellation)
    {
        await new ClusterControl(standing).StartAllAsync(spec, progress, cancellation);
        if (withClients)
            _play.Begin(++_runs);
    }

    /// <summary>Starts an experiment, or checks the history of the background clients.</summary>
    /// <exception cref="ClusterException">Another act is running, or the name is unknown.</exception>
    public void Begin(string name)
    {
        var experiment = ExperimentCommand.Experiments.FirstOrDefault(each => string.Equals(each.Name, name, StringComparison.Ordinal));
        if (experiment is null && name is not FreePlay.Name)
            throw new ClusterException($"There is no experiment '{name}'. Run 'lab list' to see the names.");
        Start(stop => experiment is null ? JudgeAsync() : RunAsync(experiment, stop));
    }

    /// <summary>Stops the current act and begins a tour step.</summary>
    /// <exception cref="ClusterException">There is no step of that name.</exception>
    public async Task BeginStepAsync(string name, TimeSpan? unattended = null)
    {
        var step = TourStep.All.FirstOrDefault(each => string.Equals(each.Name, name, StringComparison.Ordinal))
            ?? throw new ClusterException($"There is no tour step '{name}'. The steps are {Names.Of(TourStep.All.Select(each => each.Name))}.");
        Stop();
        await _running;
        Start(stop =>
        {
            var seed = ++_runs;
            var act = _act = _steps[name] = new Act(name, new RunRecorder(new DemoTimeline(silent: true)), seed)
            {
                Unattended = unattended,
                HasModelTime = step.Model is not null,
            };
            // The background clients finish their last requests while the step begins.
            var clientsEnded = _play.EndAsync();
            return Task.Run(
                () => EndAsync(act, async folder =>
                {
                    var running = StepRun.RunAsync(step, standing, act, seed, folder, stop);
                    await clientsEnded;
                    return await running;
                }),
                CancellationToken.None);
        });
    }

    /// <summary>The latest run of a tour step, or null.</summary>
    public Act? Step(string name)
    {
        lock (_lock)
            return _steps.GetValueOrDefault(name);
    }

    /// <summary>Lets the current step go on.</summary>
    /// <exception cref="ClusterException">No step is waiting.</exception>
    public void Continue()
    {
        if (_act?.Continue() is not true)
            throw new ClusterException("No tour step is waiting to continue.");
    }

    /// <summary>Stops the current act. Its partial history is still checked.</summary>
    public void Stop() => _stop.Cancel();

    /// <summary>Restarts an exited node of the displayed cluster, or resumes a paused one.</summary>
    /// <exception cref="ClusterException">The node is unknown or did not start.</exception>
    public async Task StartNodeAsync(string name, CancellationToken cancellation)
    {
        var home = Scene.Home;
        if (home.Node(name).State == NodeState.Paused)
            await home.Node(name).ResumeAsync(cancellation);
        else
            await new ClusterControl(home).StartAsync(name, new Progress<string>(), cancellation);
    }

    /// <summary>Returns the path of a run's HTML report, or null if there is none.</summary>
    public string? Report(string run)
    {
        var file = new RunFolder(Path.Combine(reports, run)).Report;
        return run.All(c => char.IsAsciiLetterOrDigit(c) || c == '-') && File.Exists(file) ? file : null;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        await _play.DisposeAsync();
        await new ClusterControl(standing).KillAllAsync();
        Scene.Dispose();
        _stop.Dispose();
    }

    private void Start(Func<CancellationToken, Task> act)
    {
        lock (_lock)
        {
            if (!_running.IsCompleted)
                throw new ClusterException($"{_act!.Experiment} is still running. Stop it or wait until it ends.");
            _stop.Dispose();
            _stop = new CancellationTokenSource();
            _running = act(_stop.Token);
        }
    }

    private async Task RunAsync(IExperiment experiment, CancellationToken stop)
    {
        var seed = ++_runs;
        var world = SupportedWorlds.Of(experiment)[0];
        var run = new ExperimentRun(experiment, world, seed, new DemoTimeline(silent: true)) { Shown = home => Show(home ?? standing) };
        run.Recorder.Seen = Feed.Take;
        var act = _act = new Act(experiment.Name, run.Recorder, seed);
        await _play.EndAsync();
        Feed.Begin();
        run.Recorder.Say("starts", experiment is IClusterExperiment ? "a separate cluster" : "in this process");
        await EndAsync(act, folder => run.RunAsync(folder, stop));
    }

    private async Task JudgeAsync()
    {
        var act = _act = new Act(FreePlay.Name, _play.Recorder, ++_runs);
        await _play.EndAsync();
        await EndAsync(act, folder => Task.Run(() => _play.Judge(folder, [.. standing.Nodes.Select(node => node.Name)])));
    }

    private async Task EndAsync(Act act, Func<RunFolder, Task<Finding>> find)
    {
        try
        {
            var finding = await find(new RunFolder(Path.Combine(reports, act.Id)));
            var marks = act.Recorder.Timeline.After(0);
            act.End(finding, $"/stage/reports/{act.Id}", [.. act.Recorder.Histories().SelectMany(history => Playback.ShortestViolation(history, marks))]);
        }
        catch (Exception e)
        {
            // Any failure must end the act. Otherwise the tour would hang in front of an audience and leave its nodes running at exit.
            await Console.Error.WriteLineAsync($"{act.Experiment} failed: {e}");
            act.End(Finding.Unknown(e.Message), report: null, []);
        }

        lock (_lock)
        {
            // A tour step must not overwrite the verdict of an experiment with the same name.
            if (!_steps.ContainsValue(act))
                _verdicts[act.Experiment] = act.View();
        }

        if (withClients)
            _play.Begin(++_runs);
    }

    private void Show(ClusterHome home)
    {
        var before = Scene;
        if (before.Home == home)
            return;
        Volatile.Write(ref _scene, new Scene(home, before.Number + 1));
        before.Dispose();
    }
}
