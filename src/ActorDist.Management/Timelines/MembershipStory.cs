using System.Globalization;

namespace ActorDist.Management.Timelines;

/// <summary>
/// Turns the membership events of all nodes into steps, and names the mechanism behind each. An event is one observer's opinion: a new
/// node reports every member as joined, one that shuts down reports every member as removed, and a minority suspects the majority.
/// </summary>
internal sealed class MembershipStory
{
    /// <summary>How long gossip and the failure detectors may lag behind each other.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, MemberStory> _members = new(StringComparer.Ordinal);

    public MemberStory this[string name]
    {
        get
        {
            if (!_members.TryGetValue(name, out var member))
                _members[name] = member = new MemberStory();
            return member;
        }
    }

    /// <summary>Adds a member that was Up before the events began.</summary>
    public void Know(string name)
    {
        if (this[name] is { Phase: MemberPhase.Unknown, IsStarting: false } member)
            member.Phase = MemberPhase.Up;
    }

    public string[] RemovedSince(DateTimeOffset time) =>
        [.. _members.Where(member => member.Value.RemovedAt >= time).Select(member => member.Key)];

    public void Apply(FaultRecord fault)
    {
        foreach (var node in fault.Nodes)
        {
            this[node].Suspicions.Disconnected.Clear();
            if (fault.Action is not ("start" or "kill"))
                continue;
            this[node].IsStarting = fault.Action is "start";
            ForgetObserver(node);
        }
    }

    /// <summary>Returns the step, or null if the event is not news.</summary>
    /// <param name="line">A member, crash or phi event.</param>
    /// <param name="soon">The events just after it. A node may record an effect before its cause.</param>
    public TimelineStep? Apply(EventLine line, IEnumerable<EventLine> soon)
    {
        var observer = this[line.Node];
        var member = this[line.Subject];
        if (line.Kind is "member-joining" or "member-up")
            member.KnownTo?.Add(line.Node);

        // The events of a node that was cut off arrive late, and may concern a process that has been replaced since.
        if (line.Time < observer.JoinedAt || line.Time < member.JoinedAt)
            return null;
        NoticeRestart(line, observer);
        if (line.Kind is "member-joining" or "member-up")
            return Join(line, observer, member);
        if (observer.IsOut || observer.HasShutDown || member.KnownTo?.Contains(line.Node) == false)
            return null;
        if (line.Kind is "member-removed")
            return Remove(line, member, soon);
        if (member.IsOut)
            return null;

        var related = soon.Where(other => string.Equals(other.Subject, line.Subject, StringComparison.Ordinal));
        return line.Kind switch
        {
            "member-leaving" or "member-exiting" => Leave(line, member),
            "member-down" or "crash-decided" => Down(line, member, related),
            _ when member.Phase == MemberPhase.Leaving => null,
            "crash-suspected" => Disconnect(line, member),
            "member-unreachable" => LoseContact(line, member.Suspicions, related),
            "member-reachable" => RegainContact(line, member.Suspicions),
            _ => TrackPhi(line, member.Suspicions),
        };
    }

    private static bool IsAboutItself(EventLine line) => string.Equals(line.Node, line.Subject, StringComparison.Ordinal);

    private static TimelineStep Step(EventLine line, string kind, string text) => new(line.Time, kind, line.Subject, line.Node, text, []);

    private static TimelineStep? Join(EventLine line, MemberStory observer, MemberStory member)
    {
        var isEstablished = observer is { Phase: MemberPhase.Up or MemberPhase.Leaving, IsStarting: false };
        if (!isEstablished && !IsAboutItself(line))
            return null;
        var isNew = member.Phase is MemberPhase.Unknown or MemberPhase.Joining or MemberPhase.Removed;
        if (!isNew && !member.IsStarting)
            return null;
        if (line.Kind is "member-joining")
        {
            member.Enter(MemberPhase.Joining, line);
            return null;
        }

        // A node that is Up in its first gossip lists the older members right after itself.
        var isFirstGossip = !IsAboutItself(line) && line.Time - observer.JoinedAt < TimeSpan.FromMilliseconds(500);
        if (isFirstGossip && member.Phase != MemberPhase.Joining)
            return null;
        member.Enter(MemberPhase.Up, line);
        return Step(line, "joined", $"{line.Subject} is Up, first seen by {line.Node}");
    }

    private static TimelineStep? Leave(EventLine line, MemberStory member)
    {
        member.IsExiting |= line.Kind is "member-exiting";
        if (member.Phase == MemberPhase.Leaving)
            return null;
        member.Phase = MemberPhase.Leaving;
        return Step(line, "leaving", $"{line.Subject} announced its departure by gossip, so no failure detection is needed");
    }

    private static TimelineStep? TrackPhi(EventLine line, Suspicions suspicions)
    {
        if (line.Kind is "phi-rose")
            suspicions.HighPhi.Add(line.Node);
        if (line.Kind is "phi-fell")
            suspicions.HighPhi.Remove(line.Node);
        return null;
    }

    private static TimelineStep? Disconnect(EventLine line, MemberStory member)
    {
        if (member.IsStarting || line.Fields?.LostConnection != true)
            return null;
        var isFirst = member.Suspicions.Disconnected.Count == 0;
        member.Suspicions.Disconnected.Add(line.Node);
        return isFirst ? Step(line, "noticed", $"{line.Node} suspects {line.Subject}: {line.Detail}") : null;
    }

    /// <summary>This need not mean that heartbeats arrive: Akka also drops the observations of a removed member.</summary>
    private static TimelineStep? RegainContact(EventLine line, Suspicions suspicions)
    {
        suspicions.UnreachableSince.Remove(line.Node);
        if (!suspicions.Reported.Contains(line.Node))
            return null;
        suspicions.ClearedAt = line.Time;
        suspicions.Reported.Clear();
        suspicions.Disconnected.Clear();
        return Step(line, "reachable", $"{line.Node} sees {line.Subject} as reachable again");
    }

    /// <summary>The cause is inferred, because Akka's event does not include it.</summary>
    private static string DescribeDowning(EventLine line, MemberStory member)
    {
        if (IsAboutItself(line))
            return $"{line.Subject} downed itself";
        if (member.IsStarting)
            return $"{line.Node} downed the previous process of {line.Subject}";
        if (!member.Suspicions.UnreachableSince.TryGetValue(line.Node, out var since))
            return $"{line.Subject} is Down, first seen by {line.Node}";
        var seconds = (line.Time - since).TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture);
        return $"{line.Node} downed {line.Subject}, unreachable for {seconds} s (split-brain resolver or operator)";
    }

    private TimelineStep? LoseContact(EventLine line, Suspicions suspicions, IEnumerable<EventLine> related)
    {
        suspicions.UnreachableSince[line.Node] = line.Time;
        if (related.Any(other => other.Kind is "crash-decided") || WasSilentItself(line))
            return null;

        // The observer may only have heard of it by gossip, and then from a node on its own side.
        var detector = suspicions.HighPhi.Concat(related.Where(other => other.Kind is "phi-rose").Select(other => other.Node))
            .Where(IsOnSameSide)
            .OrderByDescending(line.Node.Equals)
            .FirstOrDefault();

        // After a heal, each side briefly hears the outdated suspicions of the other.
        var isOutdated = line.Time - suspicions.ClearedAt < SettlingTime || related.Any(other => other.Kind is "member-reachable");
        if (detector is null && isOutdated)
            return null;
        var isKnown = detector is null ? suspicions.Reported.Count > 0 : suspicions.Reported.Any(IsOnSameSide);
        suspicions.Reported.Add(line.Node);
        if (isKnown)
            return null;
        if (detector is null)
            return Step(line, "unreachable", $"{line.Node} lists {line.Subject} as unreachable");
        var text = $"{detector} marked {line.Subject} unreachable: its heartbeats stopped and phi passed the threshold";
        return Step(line, "unreachable", text) with { By = detector, Mechanism = "phi" };

        bool IsOnSameSide(string node) => !this[node].IsOut && !this[node].Suspicions.AreHeldBy(line.Node);
    }

    /// <summary>A node that wakes from a pause has missed all heartbeats, although the others never stopped.</summary>
    private bool WasSilentItself(EventLine line)
    {
        var aboutObserver = this[line.Node].Suspicions;
        return aboutObserver.HighPhi.Contains(line.Subject)
            && aboutObserver.UnreachableSince.TryGetValue(line.Subject, out var since)
            && line.Time - since > SettlingTime;
    }

    private TimelineStep? Down(EventLine line, MemberStory member, IEnumerable<EventLine> related)
    {
        var decision = related.Prepend(line).FirstOrDefault(other => other.Kind is "crash-decided");
        if (decision is null && IsMinorityOpinion(line))
            return null;
        member.Phase = MemberPhase.Down;
        ForgetObserver(line.Subject);
        if (decision is null)
            return Step(line, "downed", DescribeDowning(line, member));

        var step = Step(line, "downed", "") with { By = decision.From ?? decision.Node };
        var observers = decision.Fields?.RefusedBy ?? [];
        var port = observers.Count > 0 ? $"its port refused {string.Join(", ", observers)}" : "its port is closed";

        // An Exiting member may have crashed, or stopped cleanly without being removed in time.
        if (member.IsExiting)
            return step with { Text = $"{step.By} downed {line.Subject}, which ended while it was exiting: {port}" };
        return step with { Text = $"{step.By} downed {line.Subject} on crash evidence, not phi: {port}", Mechanism = "crash-evidence" };
    }

    private TimelineStep? Remove(EventLine line, MemberStory member, IEnumerable<EventLine> soon)
    {
        var isShuttingDown = soon.Prepend(line).Any(other =>
            other.Kind is "member-removed" && IsAboutItself(other) && string.Equals(other.Node, line.Node, StringComparison.Ordinal));
        if (IsAboutItself(line))
        {
            // Its remaining events list all other members as removed. The others report when they remove it.
            member.HasShutDown = true;
            ForgetObserver(line.Node);
        }

        if (member.Phase == MemberPhase.Removed || isShuttingDown || IsMinorityOpinion(line))
            return null;
        member.Phase = MemberPhase.Removed;
        member.RemovedAt = line.Time;
        ForgetObserver(line.Subject);
        return Step(line, "removed", $"{line.Subject} is no longer a member");
    }

    /// <summary>Whether the observer is in a minority, and speaks of a member that has been seen running on the other side.</summary>
    private bool IsMinorityOpinion(EventLine line)
    {
        var members = _members.Values.Where(member => !member.IsOut).ToList();
        var missed = members.Count(member => member.Suspicions.AreHeldBy(line.Node));
        return missed * 2 > members.Count && this[line.Node].Suspicions.AreHeldBy(line.Subject);
    }

    private void NoticeRestart(EventLine line, MemberStory observer)
    {
        if (observer.Process is { } previous && !string.Equals(previous, line.Process, StringComparison.Ordinal))
        {
            observer.IsStarting = true;
            ForgetObserver(line.Node);
        }

        observer.Process = line.Process;
    }

    private void ForgetObserver(string observer)
    {
        foreach (var member in _members.Values)
            member.Suspicions.Forget(observer);
    }
}
