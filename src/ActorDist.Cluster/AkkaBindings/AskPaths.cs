using Akka.Actor;
using Akka.Remote;
using Akka.Util.Internal;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>The paths under /temp at which <c>Ask</c> receives its replies.</summary>
internal static class AskPaths
{
    /// <summary>
    /// Moves Akka's path counter to a random value. These paths have no UID, and every process counts from 1. After a restart, a late
    /// reply to the previous process would therefore answer an unrelated request.
    /// </summary>
    /// <returns>Why that is not possible with this version of Akka, or null.</returns>
    public static string? MakeUnique(ActorSystem system) => AkkaInternals.Check("The protection from late replies", () =>
    {
        var local = AkkaInternals.Field<LocalActorRefProvider>(typeof(RemoteActorRefProvider), "_local")
            .GetValue(((ExtendedActorSystem)system).Provider);
        var counter = AkkaInternals.Field<AtomicCounterLong>(typeof(LocalActorRefProvider), "_tempNumber").GetValue(local);
        // Akka cannot encode a negative number, so the counter must stay far from overflowing.
        ((AtomicCounterLong)counter!).AddAndGet(Random.Shared.NextInt64(1L << 60));
    });
}
