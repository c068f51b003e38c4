using ActorDist.Agent.AkkaBindings;
using ActorDist.Lab.Rewriting;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Agent.Tapping;

/// <summary>Connects the rewritten Akka to each actor system's <see cref="ActorTap"/>.</summary>
internal static class MessageHooks
{
    /// <summary>Call it before any actor system is created. With the stock files, it does nothing.</summary>
    public static void Install()
    {
        if (!RewrittenAkka.IsLoaded)
            return;

        RewrittenAkka.Set(Hook.TagCell, (cell, _) => Tag((ActorCell)cell!));
        RewrittenAkka.Set(Hook.TagCause, (_, _) => Causes.Current);
        RewrittenAkka.Set(Hook.TagSend, (_, _) => Sends.TagOfRemoteSend());
        RewrittenAkka.Set(Hook.Tell, (target, message) => Causes.Switch(message is null ? null : Sends.Tell((IActorRef)target!, message)));
        RewrittenAkka.Set(Hook.Handle, (content, cell) => Handle(Causes.In(content), (ActorCell)cell!));
        RewrittenAkka.Set(Hook.Create, (cell, _) => Causes.Switch(Causes.Release(cell!)));
        RewrittenAkka.Set(Hook.Resume, (holder, _) => Causes.Switch(Causes.In(holder)));
        RewrittenAkka.Set(Hook.Leave, (before, _) => Causes.Switch((Cause?)before));
        RewrittenAkka.Set(Hook.Unpack, (content, _) => Causes.Unpack(content));
        RewrittenAkka.Set(Hook.Pack, (message, _) => Causes.Pack(message));
        RewrittenAkka.Set(Hook.UnpackAndResume, (content, _) =>
        {
            Causes.Switch(Causes.In(content));
            return Causes.Unpack(content);
        });
        RewrittenAkka.Set(Hook.Replay, (entries, list) =>
            Causes.Replay((IEnumerator<(object, IActorRef)>)entries!, (LinkedList<(object, IActorRef)>)list!));
        RewrittenAkka.Set(Hook.Depart, (frame, tag) => Sends.Depart((ByteString)frame!, tag));
        Listen(Hook.Buffer, list => Causes.Hold(((LinkedList<(object, IActorRef)>)list!).Last!));
        Listen(Hook.Arrive, frame => Sends.Arrive((ByteString)frame!));
        Listen(Hook.Unhandled, _ => MarkCurrent("unhandled"));
        Listen(Hook.Fail, exception => MarkCurrent($"threw {exception?.GetType().Name}"));
        Listen(Hook.Restart, cell => Sends.KindOf((ActorCell)cell!)?.CountRestart());
    }

    private static void Listen(Hook hook, Action<object?> listener) => RewrittenAkka.Set(hook, (argument, _) =>
    {
        listener(argument);
        return null;
    });

    private static ActorKind Tag(ActorCell cell)
    {
        Causes.Hold(cell);
        return ActorTap.Of(cell.System).KindOf(cell.Props);
    }

    private static Cause? Handle(Cause? cause, ActorCell cell)
    {
        // A router's own messages have no hop, and carry the cause of their sender.
        if (cause?.To is { } receiver && receiver == Sends.KindOf(cell))
            cause.Log.MarkReceived(cause.Id);
        return Causes.Switch(cause);
    }

    private static void MarkCurrent(string problem)
    {
        if (Causes.Current is { Message: not null } cause)
            cause.Log.MarkProblem(cause.Id, problem);
    }
}
