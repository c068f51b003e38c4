using Akka.Actor;
using Akka.Event;

namespace ActorDist.Management.Palettes;

/// <summary>Subscribes to log events at INFO and above. Debug events are excluded even if they are enabled.</summary>
internal static class LogSubscription
{
    public static void Subscribe(ActorSystem system, IActorRef subscriber)
    {
        system.EventStream.Subscribe(subscriber, typeof(Info));
        system.EventStream.Subscribe(subscriber, typeof(Warning));
        system.EventStream.Subscribe(subscriber, typeof(Error));
    }
}
