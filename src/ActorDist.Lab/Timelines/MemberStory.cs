namespace ActorDist.Lab.Timelines;

/// <summary>Tracks one node through its membership, and names the mechanism behind each change.</summary>
internal sealed class MemberStory(string name, bool isMember)
{
    /// <summary>The nodes whose phi for this one is high.</summary>
    private readonly List<string> _suspecting = [];
    private Phase _phase = isMember ? Phase.Up : Phase.Removed;
    private DateTimeOffset? _unreachableAt;
    private bool _isNoticed;
    private bool _isRestarted;

    private enum Phase
    {
        Up,
        Leaving,
        Down,
        Removed,
    }

    /// <summary>Null unless it was removed and has not joined again.</summary>
    public DateTimeOffset? RemovedAt { get; private set; }

    public void Apply(FaultRecord fault) => _isNoticed = _isRestarted = fault.Action is "start";

    /// <summary>Returns the step, or null if the event is not news.</summary>
    /// <param name="line">An event about this node.</param>
    /// <param name="later">The events after it that have arrived. A node may record an effect just before its cause.</param>
    public TimelineStep? Apply(EventLine line, IEnumerable<EventLine> later)
    {
        switch (line.Kind)
        {
            case "member-up" when _phase == Phase.Removed || _isRestarted:
                (_phase, RemovedAt, _unreachableAt) = (Phase.Up, null, null);
                _isNoticed = _isRestarted = false;
                _suspecting.Clear();
                return Step("joined", $"{name} is Up, first seen by {line.Node}");
            case "member-leaving" or "member-exiting" when _phase == Phase.Up:
                _phase = Phase.Leaving;
                return Step("leaving", $"{name} announced its departure by gossip, so no failure detection is needed");
            case "crash-suspected" when _phase == Phase.Up && !_isNoticed
                && $"{line.Detail}".Contains("connection", StringComparison.Ordinal):
                _isNoticed = true;
                return Step("noticed", $"{line.Node} suspects {name}: {line.Detail}");
            case "phi-rose":
                _suspecting.Add(line.Node);
                return null;
            case "phi-fell":
                _suspecting.RemoveAll(line.Node.Equals);
                return null;
            case "member-unreachable" when _phase == Phase.Up && _unreachableAt is null && !Soon("crash-decided").Any():
                _unreachableAt = line.Time;
                return Observer() is { } by
                    ? Step("unreachable", $"{by} marked {name} unreachable: its heartbeats stopped and phi passed the threshold") with { By = by }
                    : Step("unreachable", $"{name} is unreachable, first seen by {line.Node}");
            case "member-reachable" when _phase == Phase.Up && _unreachableAt is not null:
                // This need not mean that heartbeats arrive: Akka also drops the observations of a removed member.
                (_unreachableAt, _isNoticed) = (null, false);
                _suspecting.Clear();
                return Step("reachable", $"{line.Node} sees {name} as reachable again");
            case "crash-decided" when _phase < Phase.Down:
                return Crashed(line);
            case "member-down" when _phase < Phase.Down:
                _phase = Phase.Down;
                return Next("crash-decided") is { } decision ? Crashed(decision) : Step("downed", WithoutEvidence(line));
            case "member-removed" when _phase != Phase.Removed:
                (_phase, RemovedAt) = (Phase.Removed, line.Time);
                return Step("removed", $"{name} is no longer a member");
            default:
                return null;
        }

        TimelineStep Step(string kind, string text) => new(line.Time, kind, name, line.Node, text, []);

        TimelineStep Crashed(EventLine decided)
        {
            // The event's detail reads "refused n1, n3; vetoed by nobody". The text below uses only its first part.
            _phase = Phase.Down;
            var text = $"{decided.From} downed {name} on crash evidence, not phi: its port {decided.Detail?.Split(';')[0]}";
            return Step("downed", text) with { By = decided.From ?? decided.Node };
        }

        // Finds a node whose own phi rose. The node that reports the change may only have heard of it by gossip.
        string? Observer() =>
            _suspecting.Concat(Soon("phi-rose").Select(other => other.Node)).OrderByDescending(line.Node.Equals).FirstOrDefault();

        IEnumerable<EventLine> Soon(string kind) =>
            later.Where(other => (other.Kind, other.Subject) == (kind, name) && other.Time - line.Time < TimeSpan.FromSeconds(1));

        EventLine? Next(string kind) => later.Where(other => (other.Kind, other.Subject) == (kind, name)).MinBy(other => other.Time);
    }

    /// <summary>Describes a downing without crash evidence. The cause is inferred, because Akka's event does not include it.</summary>
    private string WithoutEvidence(EventLine down) =>
        string.Equals(down.Node, name, StringComparison.Ordinal) ? $"{name} downed itself"
        : _isRestarted ? $"{down.Node} downed the previous process of {name}"
        : down.Time - _unreachableAt is { } silence
            ? $"{down.Node} downed {name}, unreachable for {silence.TotalSeconds:0.0} s (split-brain resolver or operator)"
        : $"{down.Node} downed {name}";
}
