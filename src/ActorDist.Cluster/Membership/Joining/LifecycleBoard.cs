using ActorDist.Core.Lifecycle;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Shows the lifecycle's status to the rest of the node.</summary>
internal sealed class LifecycleBoard : IExtension
{
    private volatile LifecycleStatus _status = LifecycleStatus.Starting;
    private long _enteredAt = Environment.TickCount64;

    public LifecycleStatus Status
    {
        get => _status;
        set
        {
            if (value.State != _status.State)
                Volatile.Write(ref _enteredAt, Environment.TickCount64);
            _status = value;
        }
    }

    public TimeSpan TimeInState => TimeSpan.FromMilliseconds(Environment.TickCount64 - Volatile.Read(ref _enteredAt));

    public static LifecycleBoard Get(ActorSystem system) => system.WithExtension<LifecycleBoard, Provider>();

    private sealed class Provider : ExtensionIdProvider<LifecycleBoard>
    {
        public override LifecycleBoard CreateExtension(ExtendedActorSystem system) => new();
    }
}
