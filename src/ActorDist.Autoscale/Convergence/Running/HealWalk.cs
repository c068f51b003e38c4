using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Event;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// Has every group compared with the cloud from time to time, on the leader of the cluster. A few at a time, so that neither the cloud nor the requests that
/// come meanwhile meet all groups at once.
/// </summary>
internal sealed class HealWalk : ReceiveActor, IWithTimers
{
    private const int Page = 500;
    private const int StepsPerSecond = 10;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ConvergenceParts _parts;
    private readonly IActorRef _region;
    private Queue<string> _listed = new();

    /// <summary>The last group that was listed; null when it was the last of all. It stays while another node leads, or a walk might never reach its end.</summary>
    private string? _after;

    private long _began;

    /// <summary>Made by <see cref="Props"/>.</summary>
    public HealWalk(ConvergenceParts parts, IActorRef region)
    {
        _parts = parts;
        _region = region;
        ReceiveAsync<Step>(async step => Timers.StartSingleTimer(nameof(Step), step, await StepAsync()));
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(ConvergenceParts parts, IActorRef region) => Akka.Actor.Props.Create(() => new HealWalk(parts, region));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Step), new Step(), _parts.Settings.SweepInterval);

    /// <returns>The pause before the next step.</returns>
    private async Task<TimeSpan> StepAsync()
    {
        var settings = _parts.Settings;
        if (!_cluster.SelfAddress.Equals(_cluster.State.Leader) || _listed.Count == 0 && !await ListAsync())
            return settings.SweepInterval;

        var count = Math.Min(_listed.Count, Math.Max(1, settings.HealRate / StepsPerSecond));
        for (var i = 0; i < count; i++)
            _region.Tell(new Wake(_listed.Dequeue()));
        var pace = TimeSpan.FromSeconds((double)count / settings.HealRate);
        var rest = settings.HealInterval - _parts.Time.GetElapsedTime(_began);
        return _listed.Count == 0 && _after is null && rest > pace ? rest : pace;
    }

    /// <returns>Whether a majority answered.</returns>
    private async Task<bool> ListAsync()
    {
        if (_after is null)
            _began = _parts.Time.GetTimestamp();
        try
        {
            var groups = await _parts.Records.ListAsync(_after ?? "", Page);
            (_listed, _after) = (new Queue<string>(groups), groups.Count == Page ? groups[^1] : null);
            return true;
        }
        catch (QuorumUnavailableException e)
        {
            _log.Warning("Groups could not be listed to be compared with the cloud: {Reason}; it is tried again", e.Message);
            return false;
        }
    }

    private sealed record Step : INoSerializationVerificationNeeded;
}
