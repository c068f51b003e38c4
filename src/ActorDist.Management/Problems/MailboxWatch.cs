using Akka.Actor;

namespace ActorDist.Management.Problems;

/// <summary>Follows long mailboxes, to tell one that grows from a burst that its actor works off.</summary>
internal sealed class MailboxWatch
{
    private const int MaxFollowed = 100;

    private readonly Dictionary<ActorRefWithCell, Backlog> _backlogs = [];

    public void Visit(ActorRefWithCell actor, DateTimeOffset now)
    {
        if (_backlogs.Count < MaxFollowed && LengthOf(actor) is >= Backlog.MinLength and var length)
            _backlogs.TryAdd(actor, new Backlog(now, length));
    }

    public List<Problem> Check(DateTimeOffset now)
    {
        var problems = new List<Problem>();
        foreach (var (actor, earlier) in _backlogs.ToList())
        {
            if (earlier.Then(LengthOf(actor), now) is not { } backlog)
            {
                _backlogs.Remove(actor);
                continue;
            }

            _backlogs[actor] = backlog;
            if (!backlog.IsProblem(now))
                continue;
            problems.Add(new Problem(
                ProblemChecks.Mailbox,
                actor.Path.ToStringWithoutAddress(),
                backlog.Since,
                $"The actor does not keep up. Its mailbox had {backlog.FirstLength} messages, and now has {backlog.Length}.",
                "Check whether it blocks or awaits a slow call. Otherwise slow its senders down, or share its work among more actors."));
        }

        return problems;
    }

    private static int LengthOf(ActorRefWithCell actor) => actor.Underlying is { HasMessages: true } cell ? cell.NumberOfMessages : 0;
}

/// <summary>A mailbox that has not shrunk noticeably since a time.</summary>
internal sealed record Backlog(DateTimeOffset Since, int FirstLength)
{
    public const int MinLength = 100;

    /// <summary>A mailbox of this length is a problem even if it has stopped growing.</summary>
    private const int StalledLength = 1000;

    private const double Tolerance = 0.1;

    public int Length { get; private init; } = FirstLength;

    private int Peak { get; init; } = FirstLength;

    /// <summary>The backlog after another measurement, or null if the mailbox is short again.</summary>
    public Backlog? Then(int length, DateTimeOffset now)
    {
        if (length < MinLength)
            return null;
        if (length < Peak * (1 - Tolerance))
            return new Backlog(now, length);
        return this with { Length = length, Peak = Math.Max(Peak, length) };
    }

    public bool IsProblem(DateTimeOffset now)
    {
        var hasGrown = Length > FirstLength * (1 + Tolerance);
        var isStalled = Length >= StalledLength && Length >= FirstLength;
        return now - Since >= Onsets.Grace && (hasGrown || isStalled);
    }
}
