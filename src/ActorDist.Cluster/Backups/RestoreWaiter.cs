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

    public RestoreWaiter(ConsensusClient clients, RestoreNotes notes, RestoreMemory memory) => ReceiveAsync<Tick>(async tick =>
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

        memory.IsRestored = !clients.AwaitsRestore;
        if (memory.IsRestored)
            Context.Stop(Self);
        else
            Timers.StartSingleTimer(nameof(Tick), tick, Interval);
    });

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ConsensusClient clients, RestoreNotes notes, RestoreMemory memory) =>
        Akka.Actor.Props.Create(() => new RestoreWaiter(clients, notes, memory));

    protected override void PreStart()
    {
        _log.Info("await-restore is on: this node serves no data until a backup has been restored");
        Self.Tell(new Tick());
    }

    private sealed record Tick : INoSerializationVerificationNeeded;
}
