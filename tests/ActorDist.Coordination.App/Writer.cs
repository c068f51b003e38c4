using Akka.Actor;

namespace ActorDist.Coordination.App;

/// <summary>Writes a key when it starts, regularly, and when it stops.</summary>
internal sealed class Writer(string key, DatabaseClient database) : UntypedActor, IWithTimers
{
    private readonly string _write = $"{key}|{Guid.NewGuid():N}|{Context.GetFencingToken()}";

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(key, key, TimeSpan.Zero, TimeSpan.FromSeconds(2));

    protected override void OnReceive(object message) => database.Send($"{_write}|running");

    protected override void PostStop() => database.Send($"{_write}|stopped");
}
