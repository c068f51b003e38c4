using ActorDist.Agent.AkkaBindings;
using ActorDist.Lab.Following;
using Akka.Actor;
using Akka.Actor.Scheduler;
using Akka.Event;
using Akka.Remote;
using Google.Protobuf;

namespace ActorDist.Agent.Tapping;

/// <summary>
/// Counts each message on the node that receives it, and records it if its cause is followed. This runs within every <c>Tell</c>, and
/// allocates nothing unless the message is followed.
/// </summary>
internal static class Sends
{
    private const int MaxWrappers = 8;

    /// <summary>The sender of the frame that this thread has decoded last. Only remoting's reader uses it.</summary>
    [ThreadStatic]
    private static ActorKind? RemoteSender;

    private static ActorKind? RunningKind => RewrittenAkka.RunningCell is { } cell ? KindOf(cell) : null;

    /// <summary>Null for a cell that is older than the hooks.</summary>
    public static ActorKind? KindOf(ActorCell cell) => RewrittenAkka.TagOf(cell) as ActorKind;

    /// <summary>Returns the cause under which the message is delivered.</summary>
    public static Cause? Tell(IActorRef target, object envelope)
    {
        var message = Unwrap(envelope);
        var label = TypeLabel.Of(message.GetType());

        // The event stream passes each dead letter on to its subscribers.
        if (label.IsPlumbing || (envelope is AllDeadLetters && target is not EmptyLocalActorRef))
            return null;

        var cause = Causes.Current;
        var running = RunningKind;
        var to = ReceiverOf(target, running?.Tap ?? cause?.Log.Tap);
        if ((to?.Tap ?? cause?.Log.Tap) is not { } tap)
            return cause;

        var from = envelope is IScheduledTellMsg ? tap.Timer : SenderOf(running, tap);
        to?.Count(from, label);
        if (cause is null || to is { IsRouter: true })
            return cause;
        if (envelope is AllDeadLetters && cause.Message == label)
        {
            cause.Log.MarkProblem(cause.Id, Hop.DeadLetter);
            return null;
        }

        return Record(cause, new Delivery(from, label, message, target, to, PathOf(target, envelope)));
    }

    /// <summary>The tag of a message to another node: its cause, else the kind of its sender, else null.</summary>
    public static object? TagOfRemoteSend() => Causes.Current is { To: null, Node: null } cause ? cause : RunningKind;

    /// <summary>Runs in remoting's writer.</summary>
    public static ByteString Depart(ByteString frame, object? tag)
    {
        if (RunningKind is not { } writer)
            return frame;

        // A router may have passed on another node's message.
        var stamp = tag is Cause cause
            ? new FrameStamp(cause.From.Node is null ? cause.From : writer.Tap.Outside, cause.Log.Key, cause.Id)
            : new FrameStamp(tag as ActorKind ?? writer.Tap.Outside, Key: null, Hop: 0);
        return stamp.AddTo(frame);
    }

    /// <summary>Runs in remoting's reader. The scope of the reader's own message ends the cause.</summary>
    public static void Arrive(ByteString frame)
    {
        if (RunningKind is not { IsReader: true } reader)
            return;

        var stamp = FrameStamp.Read(frame.Span, reader.Tap);
        RemoteSender = stamp?.Sender;
        if (stamp is { Key: { } key, Sender: { Node: { } node } sender, Hop: var hop })
            Causes.Switch(new Cause(reader.Tap.Traces.Open(key), hop, sender, To: null) { Node = node });
    }

    private static ActorKind SenderOf(ActorKind? running, ActorTap tap) =>
        running is { IsReader: true } ? RemoteSender ?? running : running ?? tap.Outside;

    /// <summary>Null if the receiver is on another node, or belongs to no known actor system.</summary>
    private static ActorKind? ReceiverOf(IActorRef target, ActorTap? senders) => target switch
    {
        ActorRefWithCell { Underlying: ActorCell cell } => KindOf(cell),
        ActorRefWithCell { Underlying: { } starting } => ActorTap.Of(starting.System).KindOf(starting.Props),
        RemoteActorRef => null,
        EmptyLocalActorRef missing => (senders ?? TapOf(missing))?.DeadLetters,
        Nobody => senders?.DeadLetters,
        _ when senders is null && IsAsk(target.GetType()) => TapOf((IInternalActorRef)target)?.Outside,
        _ => senders?.Outside,
    };

    private static bool IsAsk(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(FutureActorRef<>);

    private static ActorTap? TapOf(IInternalActorRef actor) =>
        actor.Provider?.RootGuardian is ActorRefWithCell { Underlying: ActorCell root } ? KindOf(root)?.Tap : null;

    private static object Unwrap(object message)
    {
        for (var depth = 0; depth < MaxWrappers && message is IWrappedMessage { Message: { } inner }; depth++)
            message = inner;
        return message;
    }

    /// <summary>Names a receiver whose type is unknown. Null for any other.</summary>
    private static string? PathOf(IActorRef target, object envelope) => target switch
    {
        RemoteActorRef when envelope is ActorSelectionMessage selection =>
            $"{target.Path.ToStringWithoutAddress().TrimEnd('/')}/{string.Join('/', selection.Elements.AsEnumerable())}",
        RemoteActorRef or (EmptyLocalActorRef and not DeadLetterActorRef) => target.Path.ToStringWithoutAddress(),
        _ => null,
    };

    private static Cause? Record(Cause cause, Delivery delivery)
    {
        var log = cause.Log;
        var contents = log.Key.KeepsContents ? MessageText.Of(delivery.Message) : null;
        var toNode = delivery.Target is RemoteActorRef remote ? log.Tap.NameOf(remote.Path.Address) : null;
        var receiver = MessageText.Shorten(delivery.Path ?? delivery.To?.Name ?? log.Tap.Outside.Name);
        var id = log.Add((number, now) => new Hop(number, delivery.From.Name, delivery.Label.Name, receiver, now)
        {
            Cause = cause.Id,
            FromNode = cause.Node,
            ToNode = toNode,
            Received = delivery.Target is ActorRefWithCell or RemoteActorRef ? null : now,
            IsAkkas = MessageFlow.IsAkkas(delivery.From, delivery.Label, delivery.To),
            Problem = delivery.To == log.Tap.DeadLetters ? Hop.DeadLetter : null,
            Contents = contents,
        });
        return id == 0 ? null : new Cause(log, id, delivery.From, delivery.To) { Message = delivery.Label };
    }

    private sealed record Delivery(ActorKind From, TypeLabel Label, object Message, IActorRef Target, ActorKind? To, string? Path);
}
