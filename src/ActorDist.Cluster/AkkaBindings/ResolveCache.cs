using System.Reflection;
using Akka.Actor;
using Akka.Remote;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Akka's per-thread cache of the actor references in remote messages.</summary>
internal static class ResolveCache
{
    /// <summary>
    /// Drops the cache once the actor system has terminated. Akka never does, and its values reach the actor system. So each pool thread
    /// that has received a remote message would keep the whole system alive.
    /// </summary>
    /// <returns>Why that is not possible with this version of Akka, or null.</returns>
    public static string? DropOnTermination(ActorSystem system) => AkkaInternals.Check("Freeing an ended actor system", () =>
    {
        var field = AkkaInternals.Member<FieldInfo>(typeof(RemoteActorRefProvider), "_actorRefResolveThreadLocalCache");
        var cache = field.GetValue(((ExtendedActorSystem)system).Provider);
        var perThread = (IDisposable)AkkaInternals.Member<FieldInfo>(field.FieldType, "_current").GetValue(cache)!;
        _ = system.WhenTerminated.ContinueWith(
            _ => perThread.Dispose(), CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
    });
}
