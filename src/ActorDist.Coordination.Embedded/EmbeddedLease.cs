using Akka.Actor;
using Akka.Coordination;

namespace ActorDist.Coordination.Embedded;

/// <summary>A lease on the locks that <c>AddActorDist</c> runs in this application. <see cref="LeaseProvider"/> creates it.</summary>
internal sealed class EmbeddedLease(LeaseSettings settings, ExtendedActorSystem system)
    : ActorDistLease(settings, system, static (actors, _) => () => [new EmbeddedLockNode(actors)]);
