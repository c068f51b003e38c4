using ActorDist.Core.Lifecycle;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Shows the lifecycle's status to the rest of the node.</summary>
internal sealed class LifecycleBoard : IExtension
{
    private volatile LifecycleStatus _status = LifecycleStatus.Starting;

    public LifecycleStatus Status
    {
        get => _status;
        set => _status = value;
    }

    public static LifecycleBoard Get(ActorSystem system) => system.WithExtension<LifecycleBoard, Provider>();

    private sealed class Provider : ExtensionIdProvider<LifecycleBoard>
    {
        public override LifecycleBoard CreateExtension(ExtendedActorSystem system) => new();
    }
}
