using System.Reflection;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using Akka.Persistence;
using Akka.Routing;

namespace ActorDist.Management.AkkaBindings;

/// <summary>
/// Reads what an actor is doing, from another thread. A message could not ask that of an actor that is stuck, and a hook in the mailbox
/// would slow every delivery. A reading may be outdated at once, so callers act only on one that lasts.
/// </summary>
internal static class ActorAccess
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly FieldInfo? Instance = FieldOfType<ActorCell, ActorBase>();
    private static readonly FieldInfo? Scheduler = FieldOfType<ActorCell, ActorTaskScheduler>();
    private static readonly FieldInfo? Stashed = FieldOfType<AbstractStash, LinkedList<Envelope>>();
    private static readonly FieldInfo? InnerQueue = FieldOfType<DequeWrapperMessageQueue, IMessageQueue>();
    private static readonly FieldInfo? Queue = typeof(UnboundedMessageQueue).GetField("_queue", Private);
    private static readonly FieldInfo? PersistenceStash = typeof(Eventsourced).GetField("_internalStash", Private);
    private static readonly FieldInfo? UserStash =
        typeof(Eventsourced).GetNestedType("InternalStashAwareStash", BindingFlags.NonPublic)?.GetField("_userStash", Private);
    private static readonly MethodInfo? IsScheduled = typeof(Mailbox).GetMethod("IsScheduled", Private);
    private static readonly PropertyInfo? Router = Type.GetType("Akka.Routing.RoutedActorCell, Akka")?.GetProperty("Router");
    private static readonly MethodInfo? ForEachChild = Type.GetType("Akka.Actor.VirtualPathContainer, Akka")?.GetMethod("ForEachChild");

    public static bool IsBound => Array.TrueForAll<MemberInfo?>(
        [Instance, Scheduler, Stashed, InnerQueue, Queue, PersistenceStash, UserStash, IsScheduled, Router, ForEachChild],
        member => member is not null);

    /// <summary>Most actors have none, and this is cheaper than to list them. It is false for an actor that is being created.</summary>
    public static bool MayHaveChildren(ActorRefWithCell actor) =>
        actor.Underlying?.ChildrenContainer is { } children && !ReferenceEquals(children, EmptyChildrenContainer.Instance);

    /// <summary>Null while the actor is starting or restarting.</summary>
    public static ActorBase? InstanceOf(ActorCell cell) => (ActorBase?)Instance?.GetValue(cell);

    /// <summary>The message whose <c>ReceiveAsync</c> handler or <c>RunTask</c> has not finished, or null.</summary>
    public static object? AwaitingMessage(ActorCell cell) => ((ActorTaskScheduler?)Scheduler?.GetValue(cell))?.CurrentMessage;

    /// <summary>The message whose handler is on a thread now, or null.</summary>
    public static object? RunningMessage(ActorCell cell)
    {
        // An actor that was resumed after a failure keeps its last message while it is idle.
        var message = cell.CurrentMessage;
        return message is not null && IsScheduled?.Invoke(cell.Mailbox, parameters: null) is true ? message : null;
    }

    /// <summary>The length of the mailbox, without the <see cref="Identify"/> probes at its head.</summary>
    public static int WaitingMessages(ActorCell cell)
    {
        var length = cell.NumberOfMessages;
        var queue = cell.Mailbox?.MessageQueue;
        if (queue is DequeWrapperMessageQueue)
            queue = (IMessageQueue?)InnerQueue?.GetValue(queue);
        if (queue is not UnboundedMessageQueue || Queue?.GetValue(queue) is not IEnumerable<Envelope> envelopes)
            return length;
        return Math.Max(0, length - envelopes.TakeWhile(envelope => envelope.Message is Identify).Count());
    }

    /// <summary>The first entry of the actor's stash, or else of the commands that wait for its recovery or persist.</summary>
    public static LinkedListNode<Envelope>? OldestStashed(ActorBase? actor) => actor switch
    {
        Eventsourced persistent => OldestIn(persistent.Stash) ?? OldestIn((IStash?)PersistenceStash?.GetValue(persistent)),
        IActorStash stashing => OldestIn(stashing.Stash),
        _ => null,
    };

    /// <summary>Null unless the actor is a router that has started.</summary>
    public static Router? RouterOf(ActorRefWithCell actor)
    {
        var cell = actor.Underlying;
        return Router?.DeclaringType?.IsInstanceOfType(cell) is true ? (Router?)Router.GetValue(cell) : null;
    }

    /// <summary>The actors that other nodes have deployed here, in the order of their paths.</summary>
    public static IEnumerable<ActorRefWithCell> RemotelyDeployed(ExtendedActorSystem system)
    {
        var actors = new List<IInternalActorRef>();
        var daemon = system.Provider.RootGuardian.GetChild(["remote"]);
        if (ForEachChild?.DeclaringType?.IsInstanceOfType(daemon) is true)
            ForEachChild.Invoke(daemon, [new Action<IInternalActorRef>(actors.Add)]);
        return actors.OfType<ActorRefWithCell>().OrderBy(actor => actor.Path);
    }

    private static LinkedListNode<Envelope>? OldestIn(IStash? stash)
    {
        if (stash is not { Count: > 0 })
            return null;
        if (UserStash?.DeclaringType == stash.GetType())
            stash = (IStash?)UserStash.GetValue(stash);
        return stash is AbstractStash ? ((LinkedList<Envelope>?)Stashed?.GetValue(stash))?.First : null;
    }

    private static FieldInfo? FieldOfType<TOwner, TField>() =>
        Array.Find(typeof(TOwner).GetFields(Private), each => each.FieldType == typeof(TField));
}
