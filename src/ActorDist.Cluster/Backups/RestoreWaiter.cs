using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Backups;

/// <summary>On a node with await-restore, polls until any node completes a restore and then enables clients.</summary>
internal sealed class RestoreWaiter : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly ILoggingAdapter _log = Context.GetLogger();

    public RestoreWaiter(ConsensusClient clients, RestoreNotes notes) => ReceiveAsync<Tick>(async tick =>
    {
        try
        {
            if (await notes.HasAsync(notes.Opened))
            {
                if (clients.AwaitsRestore)
                    _log.Info("The cluster has been restored. This node now serves data");
                clients.AwaitsRestore = false;
            }
        }
        catch (BackupException e)
        {
            _log.Debug("Still waiting for a restore: {Reason}", e.Message);
        }

        if (clients.AwaitsRestore)
            Timers.StartSingleTimer(nameof(Tick), tick, Interval);
        else
            Context.Stop(Self);
    });

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ConsensusClient clients, RestoreNotes notes) => Akka.Actor.Props.Create(() => new RestoreWaiter(clients, notes));

    protected override void PreStart()
    {
        _log.Info("await-restore is on: this node serves no data until a backup has been restored");
        Self.Tell(new Tick());
    }

    private sealed record Tick : INoSerializationVerificationNeeded;
}
