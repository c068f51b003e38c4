using Akka.Actor;
using Akka.Remote;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Akka.Remote's outbound endpoints. Each is a supervisor that keeps the peer's UID, with a writer for each connection.</summary>
internal static class RemoteEndpoints
{
    /// <summary>Returns why the endpoints cannot be followed with this version of Akka, or null.</summary>
    public static string? CheckAkka() => AkkaInternals.Check("The protection of a restarting peer from quarantine", static () =>
    {
        var supervisor = typeof(AssociatedEvent).Assembly.GetType("Akka.Remote.ReliableDeliverySupervisor", throwOnError: true)!;
        AkkaInternals.Property<object>(supervisor, "Uid");
        AkkaInternals.Field<IActorRef>(supervisor, "_writer");
    });

    /// <summary>Whether an attempt reached a process that this node has quarantined. Only the exception's text says so.</summary>
    public static bool HasReachedQuarantinedPeer(AssociationErrorEvent error) =>
        error.Cause.GetBaseException().Message.Contains("has a UID that has been quarantined", StringComparison.Ordinal);

    /// <summary>Finds the endpoint from its writer, which is the sender of an outbound <see cref="AssociatedEvent"/>.</summary>
    public static ICell? Of(IActorRef writer) => writer is IInternalActorRef { Parent: ActorRefWithCell parent } ? parent.Underlying : null;
}
