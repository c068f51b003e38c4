using System.Runtime.CompilerServices;
using ActorDist.Lab.Rewriting;
using Akka.Actor;
using Akka.Actor.Internal;

namespace ActorDist.Agent.AkkaBindings;

/// <summary>Reaches the members that the lab's rewriter has added to Akka.</summary>
internal static class RewrittenAkka
{
    private static readonly Type? Hooks = typeof(ActorSystem).Assembly.GetType(HookClass.Name);

    /// <summary>False if this process runs the stock files. Only <see cref="RunningCell"/> works then.</summary>
    public static bool IsLoaded => Hooks is not null;

    /// <summary>The cell whose actor runs on this thread, or null.</summary>
    public static ActorCell? RunningCell => InternalCurrentActorCellKeeper.Current;

    public static void Set(Hook hook, Func<object?, object?, object?> handler) => Hooks!.GetField($"{hook}")!.SetValue(obj: null, handler);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = HookClass.TagField)]
    public static extern ref object? TagOf(ActorCell cell);

    public static bool IsEndpointReader(Type actor) => actor.FullName is "Akka.Remote.EndpointReader";

    /// <summary>Remoting's internal messages and log events. A connection that a request opens must not belong to it for ever.</summary>
    public static bool IsPlumbing(Type message) =>
        message.Namespace?.StartsWith("Akka.Remote", StringComparison.Ordinal) is true
        || message.IsAssignableTo(typeof(Akka.Event.LogEvent))
        || message.Assembly == typeof(Faults.Tested.TestedIdentity).Assembly;
}
