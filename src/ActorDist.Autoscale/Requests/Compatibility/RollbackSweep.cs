using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Autoscale.Requests.Compatibility;

/// <summary>
/// Records the outcomes of interrupted requests whenever an older node joins. Such a node rejects a claim that has no effect, which is
/// the wrong answer if the group has applied the request.
/// </summary>
internal sealed class RollbackSweep : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private int _sweptFor;

    public RollbackSweep(ClaimedRequests requests, NodeDirectory directory) => ReceiveAsync<Check>(async _ =>
    {
        var older = directory.Nodes.Count(node => node.NewestWire < NodeDescription.WireOfRequestBatches);
        try
        {
            if (older > _sweptFor)
            {
                await requests.RecordDecidedAsync();
                _log.Info("Interrupted scaling requests are recorded for {Count} older node(s)", older);
            }

            _sweptFor = older;
        }
        catch (QuorumUnavailableException e)
        {
            _log.Info("Recording interrupted scaling requests for older nodes will be retried: {Error}", e.Message);
        }

        ScheduleCheck();
    });

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <inheritdoc />
    protected override void PreStart() => ScheduleCheck();

    private void ScheduleCheck() => Timers.StartSingleTimer(nameof(Check), new Check(), Interval);

    private sealed record Check : INoSerializationVerificationNeeded;
}
