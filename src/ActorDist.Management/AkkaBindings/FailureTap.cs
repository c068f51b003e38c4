using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Akka.Dispatch.SysMsg;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Management.AkkaBindings;

/// <summary>
/// Reads failures and dead letters from the event stream. It has no mailbox, so a flood of them costs no memory. Akka.Persistence
/// publishes no failure events, so its failures are recognized by the templates of its log messages.
/// </summary>
[SuppressMessage("Design", "MA0097", Justification = "The ordering is inherited from Akka's actor references.")]
internal sealed class FailureTap(ExtendedActorSystem system, IFailureSink sink) : MinimalActorRef
{
    private const string NoExtractorTemplate = "{0}: Message does not have an extractor defined";

    private static readonly string[] RecoveryTemplates = ["Persistence failure when replaying", "Exception in ReceiveRecover"];
    private static readonly string[] PersistTemplates = ["Failed to persist event", "Rejected to persist event"];
    private static readonly string[] Guardians = ["/user/", "/system/", "/remote/"];

    /// <summary>Akka.Remote's actors fail and drop messages whenever a peer goes away. Membership reports that.</summary>
    private static readonly string[] RemotingPaths = ["/system/endpointManager", "/system/transports"];

    public override ActorPath Path { get; } = new RootActorPath(Address.AllSystems, "/actordist-problems");

    public override IActorRefProvider Provider => system.Provider;

    public void Subscribe()
    {
        system.EventStream.Subscribe(this, typeof(LogEvent));
        system.EventStream.Subscribe(this, typeof(DeadLetter));
        system.EventStream.Subscribe(this, typeof(UnhandledMessage));
        system.EventStream.Subscribe(this, typeof(AssociationErrorEvent));
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is DeadLetter letter)
            Read(letter);
        else if (message is UnhandledMessage unhandled)
            Read(unhandled);
        else if (message is LogEvent { Cause: not null } logged)
            Read(logged);
        else if (message is LogEvent other and (Warning or Error))
            ReadWithoutCause(other);
        else if (message is AssociationErrorEvent error && IsQuarantine(error.Cause))
            sink.Refused(error.RemoteAddress);
    }

    private static bool IsQuarantine(Exception? cause) => cause is not null
        && (cause.Message.Contains("UID that has been quarantined", StringComparison.Ordinal) || IsQuarantine(cause.InnerException));

    /// <summary>Finds the path in a source such as <c>[akka.tcp://shop@host:4053/user/cart#17]</c>.</summary>
    private static string? ActorOf(string? logSource)
    {
        var scheme = logSource?.IndexOf("://", StringComparison.Ordinal) ?? -1;
        var start = scheme < 0 ? -1 : logSource!.IndexOf('/', scheme + "://".Length);
        return start < 0 ? null : logSource![start..].Split('#', ']', ' ')[0];
    }

    private static bool StartsWithAny(string text, string[] starts) =>
        starts.Any(start => text.StartsWith(start, StringComparison.Ordinal));

    private void Read(DeadLetter letter)
    {
        // A remote recipient's own node reports it.
        if (letter is not { Recipient: IActorRefScope { IsLocal: true }, Message: not (null or ISystemMessage) })
            return;
        var recipient = letter.Recipient.Path.ToStringWithoutAddress();
        if (recipient is "/deadLetters")
            ReadDiscarded(letter.Message);
        else if (StartsWithAny(recipient, Guardians) && !StartsWithAny(recipient, RemotingPaths))
            sink.Undelivered(recipient, WrappedMessage.Unwrap(letter.Message).GetType());
    }

    /// <summary>
    /// Akka's regions, shards and backoff supervisors drop a message by sending it to /deadLetters, and this runs on their thread. If the
    /// application's own code sends there, it replies to a message that had no sender, which is harmless.
    /// </summary>
    private void ReadDiscarded(object message)
    {
        if (ActorCell.GetCurrentSelfOrNoSender() is not ActorRefWithCell { Underlying: { } cell } dropper)
            return;

        // The application's own code runs in a stream's actor, and may reply to a message that had no sender.
        if (cell.Props.Type.Namespace?.StartsWith("Akka.Streams", StringComparison.Ordinal) is true)
            return;

        var path = dropper.Path.ToStringWithoutAddress();
        var type = WrappedMessage.Unwrap(message).GetType();
        if (!LoggedFailure.IsAkkas(cell.Props.Type) || LoggedFailure.IsAkkas(type))
            return;

        if (!StartsWithAny(path, RemotingPaths))
            sink.Dropped(path, type);
        else if (UnsentMessage.PeerOf(cell, path) is { } peer)
            sink.Unsent(peer, type);
    }

    /// <summary>Akka's own actors leave late messages unhandled on purpose, so only the application's actors and entities count.</summary>
    private void Read(UnhandledMessage unhandled)
    {
        var path = unhandled.Recipient?.Path;
        var isApplications = path?.Elements is ["user" or "remote", ..] or ["system", "sharding", _, _, _, ..];
        if (isApplications && unhandled.Message is not null)
            sink.Unhandled(path!.ToStringWithoutAddress(), unhandled.Message.GetType());
    }

    private void ReadWithoutCause(LogEvent logged)
    {
        var actor = ActorOf(logged.LogSource);

        // A shard region drops a message for which its extractor has no entity ID, and only logs that.
        if (logged.Message is LogMessage text && text.Format.StartsWith(NoExtractorTemplate, StringComparison.Ordinal))
        {
            if (actor is not null && text.Parameters().LastOrDefault() is { } message)
                sink.Unhandled(actor, message.GetType());
        }
        else if (actor is null || !StartsWithAny(actor, RemotingPaths))
        {
            ReadOther(logged, actor);
        }
    }

    private void ReadOther(LogEvent logged, string? actor)
    {
        if (LoggedFailure.Of(logged) is { } failure)
            sink.Failed(actor ?? "", failure);
    }

    private void Read(LogEvent logged)
    {
        var actor = ActorOf(logged.LogSource);
        if (LostMessage.Of(logged, actor) is { } lost)
            sink.Lost(lost);
        if (actor is null)
            ReadOther(logged, actor);
        else if (!StartsWithAny(actor, RemotingPaths))
            ReadFailureOf(actor, logged);
    }

    private void ReadFailureOf(string actor, LogEvent logged)
    {
        var template = (logged.Message as LogMessage)?.Format ?? "";
        if (StartsWithAny(template, RecoveryTemplates))
        {
            sink.FailedToRecover(actor, logged.Cause);
        }
        else if (StartsWithAny(template, PersistTemplates))
        {
            sink.FailedToPersist(actor, logged.Cause);
        }
        else if (typeof(SupervisorStrategy).IsAssignableFrom(logged.LogClass))
        {
            // Akka logs a restart or a stop as an error, and a resumption as a warning. The message is lost in each case.
            sink.Crashed(actor, logged.Cause);
        }
        else
        {
            sink.Logged(actor, logged.Cause);
            ReadOther(logged, actor);
        }
    }
}

/// <summary>Gets each failure on the thread that publishes it. Actors are given as paths without an address.</summary>
internal interface IFailureSink
{
    void FailedToRecover(string actor, Exception cause);

    void FailedToPersist(string actor, Exception cause);

    void Crashed(string actor, Exception cause);

    void Logged(string actor, Exception cause);

    /// <summary>A failure of no more specific kind. The actor is empty if something else logged it.</summary>
    void Failed(string actor, LoggedFailure failure);

    /// <summary>One of Akka's own actors has discarded a message of the application.</summary>
    void Dropped(string actor, Type messageType);

    void Undelivered(string recipient, Type messageType);

    /// <summary>Remoting has given up on a message of the application. The peer is a host and port.</summary>
    void Unsent(string peer, Type messageType);

    void Unhandled(string actor, Type messageType);

    void Lost(LostMessage message);

    /// <summary>This node has connected to a process that it has quarantined.</summary>
    void Refused(Address peer);
}
