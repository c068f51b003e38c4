using ActorDist.Cluster.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>Periodically sends phi readings to a client, until it cancels or disconnects.</summary>
internal sealed class PhiTail : ReceiveActor, IWithTimers
{
    private const string TickKey = "tick";
    private readonly IActorRef _client;
    private readonly TimeSpan _interval;

    public PhiTail(IActorRef client, PhiReadings readings, TimeSpan interval)
    {
        _client = client;
        _interval = interval;
        Receive<Tick>(_ =>
        {
            var response = PhiCommands.Response(readings, final: false);
            var time = $"{DateTime.UtcNow:HH:mm:ss.fff}";
            client.Tell(new CommandResponse($"{time}\n{response.Msg}", final: false, response.Data)
                .OnTerminal(() => $"{time}\n{response.ForTerminal().Msg}\n"));
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(IActorRef client, PhiReadings readings, TimeSpan interval) =>
        Akka.Actor.Props.Create(() => new PhiTail(client, readings, interval)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        Timers.StartPeriodicTimer(TickKey, Tick.Instance, TimeSpan.Zero, _interval);
    }

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
