using System.Globalization;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Palettes;

/// <summary>Runs one command and reports its progress twice a second. Cancels it if the client disconnects.</summary>
internal sealed class BackupRun : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private readonly CancellationTokenSource _client = new();
    private readonly LatestProgress _progress = new();
    private readonly IActorRef _asker;
    private readonly Func<IProgress<BackupProgress>, CancellationToken, Task<CommandResponse>> _runAsync;
    private BackupProgress _shown;

    public BackupRun(IActorRef asker, Func<IProgress<BackupProgress>, CancellationToken, Task<CommandResponse>> runAsync)
    {
        (_asker, _runAsync) = (asker, runAsync);
        Receive<Tick>(_ => Show());
        Receive<CommandResponse>(End);
        Receive<Status.Failure>(failure => End(new ErroredCommandResponse(failure.Cause.Message)));
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(IActorRef asker, Func<IProgress<BackupProgress>, CancellationToken, Task<CommandResponse>> runAsync) =>
        Akka.Actor.Props.Create(() => new BackupRun(asker, runAsync)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_asker);
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);
        var (run, progress, cancellation) = (_runAsync, _progress, _client.Token);
        _ = Task.Run(() => run(progress, cancellation), CancellationToken.None).PipeTo(Self);
    }

    protected override void PostStop() => _client.Cancel();

    private void Show()
    {
        var progress = _progress.Value;
        if (progress == _shown)
            return;
        _shown = progress;
        var (registers, objects, replicated) = progress;
        _asker.Tell(new CommandResponse(
            string.Create(CultureInfo.InvariantCulture, $"{registers:#,0} registers, {objects:#,0} objects, {replicated:#,0} replicated objects"),
            final: false,
            data: new { registers, objects, replicated }));
    }

    private void End(CommandResponse response)
    {
        _asker.Tell(response);
        Context.Stop(Self);
    }

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
