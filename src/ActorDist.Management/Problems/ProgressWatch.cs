using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Persistence;

namespace ActorDist.Management.Problems;

/// <summary>Finds actors that stay on one message, or never release their stash. It sends no message.</summary>
internal sealed class ProgressWatch
{
    private const int MaxFamilies = 100;

    /// <summary>As long as possible for slow handlers, while a stuck actor is still listed within 30 s.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    /// <summary>After a longer gap between two checks, the whole process was paused, and its actors could not have worked.</summary>
    private static readonly TimeSpan MaxCheckGap = TimeSpan.FromSeconds(8);

    private readonly StallTable _handlers = new(HandlerPoint);
    private readonly StallTable _stashes = new(StashPoint);
    private DateTimeOffset _checkedAt;

    public void Visit(ActorRefWithCell actor, DateTimeOffset now)
    {
        if (actor.Underlying is not ActorCell cell)
            return;
        _handlers.Visit(cell, now);
        _stashes.Visit(cell, now);
    }

    /// <summary>Call it before the visits of the same check.</summary>
    public List<Problem> Check(DateTimeOffset now)
    {
        var elapsed = now - _checkedAt > MaxCheckGap ? MaxCheckGap : now - _checkedAt;
        _checkedAt = now;
        _handlers.Advance(elapsed);
        _stashes.Advance(elapsed);
        var families = _handlers.LongerThan(Grace).Select(StuckHandler).Concat(_stashes.LongerThan(Grace).Select(StuckStash))
            .OfType<Problem>().DistinctBy(problem => problem.Actor, StringComparer.Ordinal)
            .OrderBy(problem => problem.Since).ThenBy(problem => problem.Actor, StringComparer.Ordinal)
            .GroupBy(problem => ActorFamily.Of(problem.Actor), StringComparer.Ordinal);
        return [.. families.Take(MaxFamilies).Select(LineOf)];
    }

    private static Problem LineOf(IGrouping<string, Problem> family)
    {
        var oldest = family.First();
        return oldest with { Message = oldest.Message + ActorFamily.Others(family.Count()), Subject = family.Key };
    }

    private static StallTable.Point? HandlerPoint(ActorCell actor)
    {
        var hasWork = actor.HasMessages || ActorAccess.RunningMessage(actor) is not null || ActorAccess.AwaitingMessage(actor) is not null;
        return hasWork ? new StallTable.Point(actor.CurrentEnvelopeId) : null;
    }

    private static StallTable.Point? StashPoint(ActorCell actor)
    {
        var instance = ActorAccess.InstanceOf(actor);
        if (ActorAccess.OldestStashed(instance) is not { } oldest)
            return null;

        // Equal messages may follow each other. Only an Ask is recognized if the actor unstashes it and stashes it again.
        object item = IsAsk(oldest.Value.Sender) ? oldest.Value.Sender : oldest;

        // A long recovery is progress.
        return new StallTable.Point((instance as Eventsourced)?.LastSequenceNr ?? 0, item);
    }

    private static Problem? StuckHandler(StallTable.Stall stall)
    {
        var actor = stall.Actor;
        var waiting = ActorAccess.WaitingMessages(actor);
        var isAwaited = waiting > 0 || IsAsk(actor.Sender);

        // A long task that delays no other message is a background job.
        if (ActorAccess.AwaitingMessage(actor) is { } awaiting)
        {
            const string Remedy = "Find the await in that handler that does not return, and give the call a timeout.";
            return isAwaited ? Stuck(stall, $"The actor awaits a task {Handling(awaiting, waiting)}", Remedy) : null;
        }

        // A reader of the console or of a stream blocks in a loop of its own while it is idle.
        if (ActorAccess.RunningMessage(actor) is { } running)
        {
            const string Remedy = "Find the blocking call, lock or endless loop in that handler. 'dotnet-stack report' shows the threads.";
            var mayBeIdle = actor.Self.Equals(actor.Sender) || IsAkkas(actor);
            return isAwaited || !mayBeIdle ? Stuck(stall, $"The actor blocks its thread {Handling(running, waiting)}", Remedy) : null;
        }

        if (waiting == 0)
            return null;
        return Stuck(
            stall,
            $"The actor takes nothing from its mailbox. Waiting messages: {waiting}.",
            "Check its constructor and PreStart, children that do not stop, and other actors that block its dispatcher's threads.");
    }

    /// <summary>Akka's own actors stash while they wait for a lease or a store. Other checks report that with its cause.</summary>
    private static Problem? StuckStash(StallTable.Stall stall)
    {
        if (IsAkkas(stall.Actor) || ActorAccess.OldestStashed(ActorAccess.InstanceOf(stall.Actor)) is not { } oldest)
            return null;
        return Stuck(
            stall,
            $"The actor keeps a message of type {oldest.Value.Message.GetType().Name} in its stash. Stashed: {oldest.List?.Count ?? 0}.",
            "Check for a reply, a recovery or a persist that never comes. Give the wait a timeout, and call UnstashAll on every path.");
    }

    private static string Handling(object message, int waiting) =>
        $"for a message of type {message.GetType().Name}. Waiting messages: {waiting}.";

    private static Problem Stuck(StallTable.Stall stall, string message, string remedy) =>
        new(ProblemChecks.Stuck, stall.Actor.Self.Path.ToStringWithoutAddress(), stall.Since, message, remedy);

    private static bool IsAsk(IActorRef? sender) => sender?.Path.Elements is ["temp", _];

    private static bool IsAkkas(ActorCell actor) => actor.Props.Type.Namespace?.Split('.')
        is ["Akka", "Actor" or "Cluster" or "Delivery" or "DistributedData" or "IO" or "Persistence" or "Remote" or "Streams", ..];
}
