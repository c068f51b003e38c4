using System.Reflection;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Remote;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Akka's split-brain resolver actor, which is internal and cannot be subclassed.</summary>
internal sealed class AkkaResolver(ActorBase actor)
{
    private static readonly Type Resolver = Type.GetType("Akka.Cluster.SBR.SplitBrainResolverBase, Akka.Cluster", throwOnError: true)!;
    private static readonly Type Tick = Resolver.Assembly.GetType($"{Resolver.FullName}+Tick", throwOnError: true)!;
    private static readonly FieldInfo DeadlineField = AkkaInternals.Field<Deadline>(Resolver, "_stableDeadline");
    private static readonly MethodInfo OnReceive = AkkaInternals.Member<MethodInfo>(Resolver, "Receive");

    /// <summary>The resolver decides once this has passed.</summary>
    public Deadline StableDeadline
    {
        get => (Deadline)DeadlineField.GetValue(actor)!;
        set => DeadlineField.SetValue(actor, value);
    }

    public static bool IsTick(object message) => message.GetType() == Tick;

    /// <summary>Passes each message to a handler, along with the resolver's own one. Call it while the actor is being created.</summary>
    public void Intercept(Func<object, Receive, bool> handler)
    {
        var receive = OnReceive.CreateDelegate<Receive>(actor);
        InternalCurrentActorCellKeeper.Current!.Become(new Receive(message => handler(message, receive)));
    }
}
