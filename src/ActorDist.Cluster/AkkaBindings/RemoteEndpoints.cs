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

    /// <summary>Finds the endpoint from its writer, which is the sender of an outbound <see cref="AssociatedEvent"/>.</summary>
    public static ICell? Of(IActorRef writer) => writer is IInternalActorRef { Parent: ActorRefWithCell parent } ? parent.Underlying : null;
}
