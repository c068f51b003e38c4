using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorDist.Testbed.AkkaBindings;

/// <summary>
/// Replaces an actor of a killed node. Akka cannot stop an actor without calling its PostStop and Dispose, so the instance in the actor's
/// cell is swapped for this one before the actor system terminates.
/// </summary>
internal sealed class KilledActor : ActorBase
{
    private static readonly FieldInfo? Instance =
        Array.Find(typeof(ActorCell).GetFields(BindingFlags.Instance | BindingFlags.NonPublic), field => field.FieldType == typeof(ActorBase));

    private ActorBase? _original;

    public static void CheckAkka()
    {
        if (Instance is null)
            throw new NotSupportedException("Nodes cannot be killed in process with this version of Akka. Use StartProcessesAsync.");
    }

    /// <summary>Replaces the application's actors, and those of Akka that would start new ones.</summary>
    public static void ReplaceAll(ExtendedActorSystem system)
    {
        // The limit on passes over the actors. Later passes find the children of actors that were handling a message during the previous
        // one.
        const int MostPasses = 10;
        for (var pass = 0; pass < MostPasses; pass++)
        {
            if (ReplaceChildren(system.Guardian, includeAkka: true) + ReplaceChildren(system.SystemGuardian, includeAkka: false) == 0)
                return;
        }
    }

    /// <summary>Akka's own actors still release their sockets and files, as the operating system would.</summary>
    public override void AroundPostStop()
    {
        if (IsAkkas(_original!))
            _original!.AroundPostStop();
    }

    protected override bool AroundReceive(Receive receive, object message) => true;

    protected override bool Receive(object message) => true;

    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private static bool IsAkkas(ActorBase actor) =>
        actor.GetType().Namespace is { } name and not "Akka.Actor.Dsl" && name.StartsWith("Akka.", StringComparison.Ordinal);

    private static int ReplaceChildren(IActorRef parent, bool includeAkka)
    {
        var replaced = 0;
        foreach (var child in ((ActorRefWithCell)parent).Children.OfType<ActorRefWithCell>())
        {
            // A new top-level actor handles messages before its reference points to its cell. Only the lookup has the cell by then.
            var current = child is RepointableActorRef topLevel ? topLevel.Lookup : child.Underlying;
            if (current is not ActorCell cell)
                continue;
            var actor = (ActorBase?)Instance!.GetValue(cell);
            var isIncluded = includeAkka || actor?.GetType().Namespace is "Akka.Cluster.Sharding" or "Akka.Cluster.Tools.Singleton";
            if (actor is not (null or KilledActor) && (isIncluded || !IsAkkas(actor)))
            {
                // Skip the constructor, which Akka allows to run only inside ActorOf.
                var killed = (KilledActor)RuntimeHelpers.GetUninitializedObject(typeof(KilledActor));
                killed._original = actor;
                Instance.SetValue(cell, killed);
                replaced++;
            }

            replaced += ReplaceChildren(child, isIncluded);
        }

        return replaced;
    }
}
