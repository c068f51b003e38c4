namespace ActorDist.Management.Timelines;

/// <summary>
/// Condenses the user's faults and the events of all nodes into a few steps. Every node reports each membership change, and only the
/// first report becomes a step. No I/O and no clock. Inputs are ordered by their wall-clock times.
/// </summary>
internal sealed class Timeline
{
    /// <summary>The families of events that it reads, apart from <see cref="FaultCommands.EventKind"/>.</summary>
    public const string EventKinds = "member,crash,phi,shard";

    /// <summary>Begins the subject of the shard events that it reads.</summary>
    public const string Region = "request/";

    /// <summary>The kind of event for a shard that its last owner no longer runs. The lab derives it for an application.</summary>
    public const string ShardGone = "shard-gone";

    private const int MaxSteps = 500;

    /// <summary>How much later than its effect a cause may be recorded.</summary>
    private static readonly TimeSpan LookAhead = TimeSpan.FromSeconds(1);

    /// <summary>How long after a member's removal its shards may still be reassigned.</summary>
    private static readonly TimeSpan FailoverTime = TimeSpan.FromSeconds(15);

    private readonly List<(DateTimeOffset At, object Input)> _pending = [];
    private readonly List<TimelineStep> _steps = [];
    private readonly Dictionary<string, string> _shards = new(StringComparer.Ordinal);
    private readonly MembershipStory _members = new();
    private readonly FaultCommands _commands = new();
    private string? _coordinator;
    private bool _isCoordinatorTold;

    /// <summary>Ordered by time.</summary>
    public IReadOnlyList<TimelineStep> Steps => _steps;

    /// <summary>The last known node of each request shard.</summary>
    public IReadOnlyDictionary<string, string> Shards => _shards;

    /// <summary>The oldest member at present.</summary>
    public string? Oldest { get; set; }

    /// <summary>Adds state that was read instead of reported by events. It makes no step.</summary>
    public void Know(IEnumerable<string> members, string? oldest, IEnumerable<KeyValuePair<string, string>> shards)
    {
        _coordinator ??= oldest;
        foreach (var name in members)
            _members.Know(name);

        // Ignore the shard list while a fault is still unprocessed, because it may already show that fault's effects.
        if (_shards.Count > 0 && _pending.Exists(each => each.Input is FaultRecord))
            return;
        foreach (var (shard, node) in shards)
            _shards[shard] = node;
    }

    public void Add(EventLine line)
    {
        if (line.Kind is not FaultCommands.EventKind)
            Enqueue(line.Time, line);
        else if (_commands.IsNews(line))
            AddCommand(line);
    }

    public void Add(FaultRecord fault) => Enqueue(fault.At, fault);

    public void Add(TimelineStep step) => Enqueue(step.At, step);

    /// <summary>Turns the inputs up to a time into steps. Stay behind the present, because events arrive out of order.</summary>
    public void Advance(DateTimeOffset until)
    {
        while (_pending is [var next, ..] && next.At <= until)
        {
            _pending.RemoveAt(0);
            if (next.Input is TimelineStep step)
                Tell(step);
            else if (next.Input is FaultRecord fault)
                Apply(fault);
            else if (next.Input is PauseEnd pauseEnd)
                Resume(next.At, pauseEnd.Node);
            else
                Apply((EventLine)next.Input);
        }

        // Infer the coordinator's move from the membership. One that leaves gracefully hands off its shards first, so no allocation event
        // reveals its successor.
        if (_coordinator is { } old && Oldest is { } oldest && _members[old].RemovedAt is { } at && !_shards.ContainsValue(old))
            TellCoordinator(at, oldest, onlyIfMoved: true);
    }

    private static bool IsAllocation(object input) =>
        input is EventLine { To: not null } line && line.Subject.StartsWith(Region, StringComparison.Ordinal);

    private static FaultRecord ProcessFaultOf(EventLine line) => new(line.Time, line.Subject, [line.To!]);

    private static string Describe(List<MovedShard> moves)
    {
        return $"{moves.Count} shard{(moves.Count == 1 ? "" : "s")} from {Nodes(move => move.From)} to {Nodes(move => move.To)}";

        string Nodes(Func<MovedShard, string> end) => string.Join(", ", new SortedSet<string>(moves.Select(end), StringComparer.Ordinal));
    }

    private void AddCommand(EventLine line)
    {
        object input = line.Subject switch
        {
            "kill" or "pause" => ProcessFaultOf(line),
            "resume" => new PauseEnd(line.To!),
            _ => FaultCommands.StepOf(line),
        };
        Enqueue(line.Time, input);
    }

    /// <summary>The end of a timed pause is no news if the user has already resumed the process.</summary>
    private void Resume(DateTimeOffset at, string node)
    {
        var last = _steps.FindLast(step =>
            (step.Kind is "paused" or "resumed" or "killed" or "ended") && string.Equals(step.Node, node, StringComparison.Ordinal));
        if (last?.Kind is "paused")
            Apply(new FaultRecord(at, "resume", [node]));
    }

    private void Enqueue(DateTimeOffset at, object input) =>
        _pending.Insert(_pending.FindLastIndex(earlier => earlier.At <= at) + 1, (at, input));

    private void Apply(FaultRecord fault)
    {
        _members.Apply(fault);

        // The nodes record every partition and heal as an event.
        if (fault.Action is "partition" or "heal")
            return;

        var names = string.Join(", ", fault.Nodes);
        var verb = fault.Nodes.Count == 1 ? "is" : "are";
        var shards = _shards.Values.Count(fault.Nodes.Contains);
        var coordinator = fault.Nodes.Contains(_coordinator, StringComparer.Ordinal) ? " and the shard coordinator" : "";
        var load = shards == 0 ? "" : $", with {shards} shards{coordinator}";
        var (kind, text) = fault.Action switch
        {
            "kill" => ("killed", $"{names} {verb} dead (SIGKILL){load}"),
            "stop" => ("stopping", $"{names} {verb} asked to leave (SIGTERM){load}"),
            "pause" => ("paused", $"{names} {verb} paused (SIGSTOP){load}"),
            "resume" => ("resumed", $"{names} {verb} running again (SIGCONT)"),
            "start" => ("started", $"{names} {verb} starting"),
            _ => (fault.Action, names),
        };
        Tell(new TimelineStep(fault.At, kind, fault.Nodes is [var first, ..] ? first : "", By: null, text, []));
    }

    private void Apply(EventLine line)
    {
        var soon = _pending.TakeWhile(each => each.At - line.Time < LookAhead).Select(each => each.Input).OfType<EventLine>();
        if (IsAllocation(line))
        {
            Move(line);
        }
        else if (line.Kind is ShardGone)
        {
            _shards.Remove(line.Subject[Region.Length..]);
        }
        else if (!line.Kind.StartsWith("shard-", StringComparison.Ordinal) && _members.Apply(line, soon) is { } step)
        {
            _isCoordinatorTold &= step.Kind is not ("downed" or "leaving" or "joined");
            Tell(step);
        }
    }

    /// <summary>Reports a burst of allocations as one step. The next failure ends the burst.</summary>
    private void Move(EventLine first)
    {
        var end = _pending.Where(each => each.Input is FaultRecord or EventLine { Kind: "crash-suspected" })
            .Select(each => each.At).Append(first.Time.AddSeconds(2)).Min();
        var burst = _pending.FindAll(each => IsAllocation(each.Input) && each.At < end);
        _pending.RemoveAll(each => IsAllocation(each.Input) && each.At < end);
        var onlyLoss = _members.RemovedSince(first.Time - FailoverTime) is [var removed] ? removed : null;
        var moves = new List<MovedShard>();
        foreach (var line in burst.Select(each => (EventLine)each.Input).Prepend(first))
        {
            // Fall back to the last known owner, because a new coordinator does not report where the dead one's shards were.
            var shard = line.Subject[Region.Length..];
            var from = line.From ?? _shards.GetValueOrDefault(shard) ?? onlyLoss;
            if (from is not null && !string.Equals(from, line.To, StringComparison.Ordinal))
                moves.Add(new MovedShard(shard, from, line.To!));
            _shards[shard] = line.To!;
        }

        TellCoordinator(first.Time, first.Node, onlyIfMoved: _isCoordinatorTold || moves.Count == 0);
        if (moves.Count == 0)
            return;

        // If a node both gives and takes, one sentence would say that shards moved from it to itself.
        var isExchange = moves.Select(move => move.From).Intersect(moves.Select(move => move.To), StringComparer.Ordinal).Any();
        var bySource = moves.GroupBy(move => move.From, StringComparer.Ordinal).OrderBy(source => source.Key, StringComparer.Ordinal);
        var text = isExchange ? string.Join(", and ", bySource.Select(source => Describe([.. source]))) : Describe(moves);
        Tell(new TimelineStep(first.Time, "moved", moves[0].From, first.Node, text, moves));
    }

    private void TellCoordinator(DateTimeOffset at, string node, bool onlyIfMoved)
    {
        var hasMoved = !string.Equals(_coordinator ?? node, node, StringComparison.Ordinal);
        if (hasMoved || !onlyIfMoved)
        {
            var text = hasMoved
                ? $"{node} is now the oldest member and takes over from {_coordinator}"
                : $"{node}, the oldest member, reassigns shards";
            Tell(new TimelineStep(at, "coordinator", node, node, text, []));
            _isCoordinatorTold = true;
        }

        _coordinator = node;
    }

    private void Tell(TimelineStep step)
    {
        // A process that is seen to end is no news if a kill explains it.
        var lastFault = _steps.FindLast(earlier => earlier.IsFault && string.Equals(earlier.Node, step.Node, StringComparison.Ordinal));
        if (step.Kind is "ended" && lastFault?.Kind is "killed" && step.At - lastFault.At < FailoverTime)
            return;

        _steps.Insert(_steps.FindLastIndex(earlier => earlier.At <= step.At) + 1, step);
        if (_steps.Count > MaxSteps)
            _steps.RemoveAt(0);
    }

    private sealed record PauseEnd(string Node);
}
