using System.Runtime.CompilerServices;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using k8s.Models;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>Runs one pod as the kubelet does: it probes the container, restarts it, and calls its hook before SIGTERM.</summary>
internal sealed class Pod(V1Pod spec, Sandbox sandbox, Container container, HttpClient http) : IAsyncDisposable
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _ended = new();
    private readonly Lock _starting = new();
    private Task _supervision = Task.CompletedTask;
    private volatile bool _passesReadiness;
    private volatile bool _isTerminating;
    private volatile bool _isReleased;

    public V1Pod Spec => spec;

    public string Name => spec.Metadata.Name;

    public Sandbox Sandbox => sandbox;

    public Container Container => container;

    /// <summary>Whether services send it requests, and disruption budgets count it.</summary>
    public bool IsReady => _passesReadiness && !_isTerminating;

    /// <summary>Whether it was deleted and its hook has ended.</summary>
    public bool IsReleased => _isReleased;

    public bool WasEverReady { get; private set; }

    /// <summary>The number of readiness probes that have ended.</summary>
    public int ReadinessProbes { get; private set; }

    /// <summary>The last answer to the readiness probe.</summary>
    public string LastReadiness { get; private set; } = "not probed yet";

    private TimeSpan GracePeriod => TimeSpan.FromSeconds(spec.Spec.TerminationGracePeriodSeconds ?? 30);

    public void Start() => _supervision = SuperviseAsync();

    /// <summary>Calls the preStop hook, and then stops the container. As in Kubernetes, the hook's result does not matter.</summary>
    public async Task TerminateAsync(Func<Pod, Task>? beforeSignal)
    {
        StopRestarts();
        if (container.Spec.Lifecycle?.PreStop is { } hook)
            await GetAsync(hook.HttpGet, GracePeriod, _ended.Token);
        _isReleased = true;
        if (beforeSignal is not null)
            await beforeSignal(this);
        await container.EndAsync(GracePeriod, _ended.Token);
    }

    /// <summary>Calls a path on the port of the probes.</summary>
    public Task<(bool Passes, string Answer)> GetAsync(string path)
    {
        var probe = container.Spec.ReadinessProbe.HttpGet;
        return GetAsync(new V1HTTPGetAction { Path = path, Port = probe.Port, Scheme = probe.Scheme }, Eventually.Patience, _ended.Token);
    }

    /// <summary>Kills the container if it still runs.</summary>
    public async ValueTask DisposeAsync()
    {
        StopRestarts();
        await _ended.CancelAsync();
        container.Identity?.Send(Signal.Kill);
        await container.EndAsync(Eventually.Patience, CancellationToken.None);
        await _supervision;
        _ended.Dispose();
    }

    public override string ToString() => $"{Name} ({container.State}): {LastReadiness}";

    private void StopRestarts()
    {
        lock (_starting)
            _isTerminating = true;
    }

    private bool TryStartContainer()
    {
        lock (_starting)
        {
            if (!_isTerminating)
                container.Start();
            return !_isTerminating;
        }
    }

    private async Task SuperviseAsync()
    {
        try
        {
            while (TryStartContainer())
            {
                var startup = container.Spec.StartupProbe;
                if (await VerdictsAsync(startup, _ended.Token).FirstOrDefaultAsync(_ended.Token))
                    await Task.WhenAll(FollowReadinessAsync(), FollowLivenessAsync());
                else
                    await StopUnhealthyAsync(startup);
                await Task.Delay(RestartDelay, _ended.Token);
            }
        }
        catch (OperationCanceledException) when (_ended.IsCancellationRequested)
        {
            _passesReadiness = false;
        }
    }

    private async Task FollowReadinessAsync()
    {
        await foreach (var passes in VerdictsAsync(container.Spec.ReadinessProbe, _ended.Token))
        {
            _passesReadiness = passes;
            WasEverReady |= passes;
        }

        _passesReadiness = false;
    }

    private async Task FollowLivenessAsync()
    {
        var probe = container.Spec.LivenessProbe;
        if (await VerdictsAsync(probe, _ended.Token).AnyAsync(passes => !passes, _ended.Token))
            await StopUnhealthyAsync(probe);
    }

    private async Task StopUnhealthyAsync(V1Probe probe)
    {
        var grace = probe.TerminationGracePeriodSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : GracePeriod;
        if (!_isTerminating)
            await container.EndAsync(grace, _ended.Token);
    }

    /// <summary>Yields each success, and each failure from the probe's threshold on, until the container ends.</summary>
    private async IAsyncEnumerable<bool> VerdictsAsync(V1Probe probe, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var failures = 0;
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(probe.PeriodSeconds ?? 10));
        while (container.State != NodeState.Ended)
        {
            var (passes, answer) = await GetAsync(probe.HttpGet, TimeSpan.FromSeconds(probe.TimeoutSeconds ?? 1), cancellation);
            if (ReferenceEquals(probe, container.Spec.ReadinessProbe))
            {
                LastReadiness = answer;
                ReadinessProbes++;
            }

            failures = passes ? 0 : failures + 1;
            if (passes || failures >= (probe.FailureThreshold ?? 3))
                yield return passes;
            await timer.WaitForNextTickAsync(cancellation);
        }
    }

    private async Task<(bool Passes, string Answer)> GetAsync(V1HTTPGetAction action, TimeSpan timeout, CancellationToken cancellation)
    {
        var port = container.Spec.Ports.Single(each => string.Equals(each.Name, action.Port.Value, StringComparison.Ordinal)).ContainerPort;
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(timeout);
        try
        {
            using var response = await http.GetAsync($"{action.Scheme}://{sandbox.Address}:{port}{action.Path}", bound.Token);
            return (response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(bound.Token));
        }
        catch (Exception e) when (e is HttpRequestException || (e is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return (false, e.Message);
        }
    }
}
