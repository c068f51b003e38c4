using ActorDist.Cluster.Commands;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Starts a replica set change and streams its phases and copy progress. The change continues if the client disconnects.</summary>
internal sealed class ReplicaChangeWatch : ReceiveActor, IWithTimers
{
    private const string Note = "The change continues if you press Ctrl+C. Check on it with: replicas progress";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource _watching = new();
    private readonly IActorRef _client;
    private readonly IReplicas _replicas;
    private readonly ReplicaChange _change;
    private ReconfigurationStatus? _latest;
    private string _shown = "";

    public ReplicaChangeWatch(IActorRef client, IReplicas replicas, ReplicaChange change)
    {
        (_client, _replicas, _change) = (client, replicas, change);
        Receive<ReconfigurationStatus>(status =>
        {
            // Print the note up front, because a client that cancels gets no more output. A rejected change reports no status and skips it.
            if (_latest is null)
                _client.Tell(new CommandResponse(Note, final: false, data: new { Note }));
            var isStep = status.Phase != _latest?.Phase;
            _latest = status;
            if (isStep)
                Show();
        });
        Receive<Tick>(_ => Show());
        Receive<ReplicasView>(view => End(ReplicaRows.Done(view)));
        Receive<Status.Failure>(failure => End(new ErroredCommandResponse(failure.Cause.Message)));
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(IActorRef client, IReplicas replicas, ReplicaChange change) =>
        Akka.Actor.Props.Create(() => new ReplicaChangeWatch(client, replicas, change)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);
        _ = ChangeAsync(Self).PipeTo(Self);
    }

    protected override void PostStop()
    {
        _watching.Cancel();
        _watching.Dispose();
    }

    private async Task<ReplicasView> ChangeAsync(IActorRef self) =>
        await _replicas.ChangeAsync(_change, new Forward(self), _watching.Token);

    private void Show()
    {
        // The final response reports completion or failure.
        if (_latest is null or { Phase: ReconfigurationPhase.Done or ReconfigurationPhase.Failed })
            return;
        var row = ReplicaRows.Status(_latest);
        if (string.Equals(row.Msg, _shown, StringComparison.Ordinal))
            return;
        _shown = row.Msg;
        _client.Tell(row);
    }

    private void End(CommandResponse response)
    {
        _client.Tell(response);
        Context.Stop(Self);
    }

    /// <summary>Reports synchronously, because <see cref="Progress{T}"/> does not preserve order.</summary>
    private sealed class Forward(IActorRef watch) : IProgress<ReconfigurationStatus>
    {
        public void Report(ReconfigurationStatus value) => watch.Tell(value);
    }

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        public static Tick Instance { get; } = new();
    }
}
