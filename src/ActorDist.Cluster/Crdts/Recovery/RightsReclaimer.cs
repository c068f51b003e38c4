using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Crdts.Counters;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>Reclaims <see cref="CounterRights"/> without waiting for a client, so that the node can spend them in a later partition.</summary>
internal sealed class RightsReclaimer : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(1);
    private readonly HashSet<string> _keys = new(StringComparer.Ordinal);

    public RightsReclaimer(CounterRights rights)
    {
        var log = Context.GetLogger();
        var hold = PruningHold.Get(Context.System);
        Receive<DurableKeyChanged>(changed =>
        {
            if (changed.Data is Replicated<BoundedCounter>)
                hold.NoteBoundedCounter();
            if (rights.HasUnclaimed(changed.Data) && _keys.Add(changed.Key) && _keys.Count == 1)
                Timers.StartSingleTimer(nameof(Next), new Next(), Retry);
        });
        Receive<Next>(next =>
        {
            var key = _keys.First();
            _ = rights.ReclaimAsync(key, CancellationToken.None).PipeTo(Self, success: isDone => new Tried(key, isDone), failure: e =>
            {
                log.Warning(e, "Could not reclaim the rights of {Key}", key);
                return new Tried(key, IsDone: false);
            });
        });
        Receive<Tried>(tried =>
        {
            if (tried.IsDone)
                _keys.Remove(tried.Key);
            if (_keys.Count > 0)
                Timers.StartSingleTimer(nameof(Next), new Next(), tried.IsDone ? TimeSpan.Zero : Retry);
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(CounterRights rights) => Akka.Actor.Props.Create(() => new RightsReclaimer(rights));

    private sealed record Next : INoSerializationVerificationNeeded;

    private sealed record Tried(string Key, bool IsDone) : INoSerializationVerificationNeeded;
}
