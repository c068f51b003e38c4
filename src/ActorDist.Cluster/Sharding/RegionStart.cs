using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Sharding;

/// <summary>
/// Starts a shard region even if the process is paused meanwhile. Akka waits for a local actor with a timeout, which a long pause uses up.
/// The node would then exit as if its settings were wrong, and its supervisor would not restart it.
/// </summary>
internal static class RegionStart
{
    /// <summary>Calls <c>ClusterSharding.Start</c>, and again after a timeout. Akka returns a region that already exists.</summary>
    public static IActorRef WithRetry(ActorSystem system, Func<IActorRef> start)
    {
        try
        {
            return start();
        }
        catch (AggregateException error) when (error.InnerException is AskTimeoutException && !IsStopping(system))
        {
            system.Log.Warning("Starting a shard region timed out, perhaps because the process was paused. Trying again");
            return start();
        }
    }

    private static bool IsStopping(ActorSystem system) => CoordinatedShutdown.Get(system).ShutdownReason is not null;
}
