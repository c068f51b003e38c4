using ActorDist.Lab.Traffic;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Puts the nodes' request events together into attempts, and leaves out generated traffic. Thread-safe.</summary>
internal sealed class RequestLog
{
    public const string EventKinds = "request";

    private const int KeptAttempts = 100, KeptOwnerEvents = 2000, KeptBursts = 50;

    /// <summary>This many IDs that differ only by a final number, within <see cref="BurstStart"/>, come from a program.</summary>
    private const int BurstSize = 8;

    private static readonly TimeSpan BurstStart = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BurstGap = TimeSpan.FromSeconds(10);

    /// <summary>Three times the default for which a node waits for the owner.</summary>
    private static readonly TimeSpan LongestAttempt = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly List<RequestAttempt> _attempts = [];

    /// <summary>Each node is read separately, so an owner's event may come before or after those of the receiving node.</summary>
    private readonly Queue<EventLine> _ownerEvents = new();

    private readonly List<Burst> _bursts = [];

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<RequestAttempt> Attempts
    {
        get
        {
            lock (_gate)
                return [.. _attempts];
        }
    }

    /// <summary>One step for each burst of generated requests.</summary>
    public IReadOnlyList<TimelineStep> Steps
    {
        get
        {
            lock (_gate)
                return [.. _bursts.Select(burst => new TimelineStep(burst.Start, "load", "", "", $"many requests {burst.Stem}*", []))];
        }
    }

    /// <summary>The events of one node must come in order.</summary>
    public void Add(EventLine line)
    {
        lock (_gate)
        {
            if (line.Kind is "request-accepted")
                Accept(line);
            else if (line.Kind is "request-answered")
                Answer(line);
            else
                Keep(line);
            Classify(line.Subject);
        }
    }

    /// <summary>Ends the open attempts of a process that has ended. Their clients got no answer.</summary>
    public void EndAttemptsOf(string process, DateTimeOffset now)
    {
        lock (_gate)
        {
            for (int i; (i = _attempts.FindIndex(each => each.EndedAt is null && Same(each.Process, process))) >= 0;)
                _attempts[i] = _attempts[i] with { Outcome = "unanswered", EndedAt = now };
        }
    }

    /// <summary>A node records no answer if the client gives up first.</summary>
    public void EndOverdueAttempts(DateTimeOffset now)
    {
        lock (_gate)
        {
            for (int i; (i = _attempts.FindIndex(each => each.EndedAt is null && now - each.At > LongestAttempt)) >= 0;)
                _attempts[i] = _attempts[i] with { Outcome = "unknown", EndedAt = _attempts[i].At + LongestAttempt };
        }
    }

    private static bool Same(string? one, string? other) => string.Equals(one, other, StringComparison.Ordinal);

    private static string StemOf(string id) => id.TrimEnd("0123456789".ToCharArray());

    private void Accept(EventLine line)
    {
        // A node of an earlier release sends no fields, so its requests cannot be told from generated traffic.
        if (line.Fields is not { Group: { } group, Change: { } change } fields)
            return;
        if (group.StartsWith($"{TrafficTenant.Name}/", StringComparison.Ordinal))
            return;

        var stem = StemOf(line.Subject);
        if (_bursts.FindLast(burst => Same(burst.Stem, stem) && line.Time - burst.End < BurstGap) is { } running)
        {
            running.End = line.Time;
            return;
        }

        var attempt = new RequestAttempt(line.Time, line.Subject, group, change, line.Node, line.Process)
        {
            IsCutShort = fields.IsCutShort is true,
        };
        _attempts.Insert(_attempts.FindLastIndex(earlier => earlier.At <= line.Time) + 1, attempt);
        FoldBurst(stem, line.Time);
        if (_attempts.Count > KeptAttempts)
            _attempts.RemoveAt(0);
    }

    private void FoldBurst(string stem, DateTimeOffset now)
    {
        var alike = _attempts.FindAll(each => (now - each.At).Duration() < BurstStart && Same(StemOf(each.Id), stem));
        if (alike.DistinctBy(each => each.Id, StringComparer.Ordinal).Count() < BurstSize)
            return;
        _attempts.RemoveAll(alike.Contains);
        _bursts.Add(new Burst(stem, alike[0].At) { End = now });
        if (_bursts.Count > KeptBursts)
            _bursts.RemoveAt(0);
    }

    private void Answer(EventLine line)
    {
        var i = _attempts.FindLastIndex(each => each.EndedAt is null && Same(each.Id, line.Subject) && Same(each.Process, line.Process));
        if (i < 0 || line.Fields is not { } fields)
            return;
        _attempts[i] = _attempts[i] with
        {
            Outcome = fields.Outcome is "executed" ? "acknowledged" : fields.Outcome,
            RanOn = line.From,
            BypassedOwner = fields.BypassedOwner is true,
            Rejection = fields.Rejection,
            EndedAt = line.Time,
        };
    }

    private void Keep(EventLine ownerEvent)
    {
        _ownerEvents.Enqueue(ownerEvent);
        if (_ownerEvents.Count > KeptOwnerEvents)
            _ownerEvents.Dequeue();
    }

    /// <summary>A node resends a slow request, so one attempt can be both executed and replayed. It is then no repeat.</summary>
    private void Classify(string id)
    {
        for (var i = 0; i < _attempts.Count; i++)
        {
            var attempt = _attempts[i];
            if (attempt.Outcome is not ("acknowledged" or "repeat") || !Same(attempt.Id, id))
                continue;
            var during = _ownerEvents.Where(each => each.Time >= attempt.At && each.Time <= attempt.EndedAt && Same(each.Subject, id))
                .ToList();
            if (during.Count > 0)
                _attempts[i] = attempt with { Outcome = during.Exists(each => each.Kind is "request-executed") ? "executed" : "repeat" };
        }
    }

    private sealed record Burst(string Stem, DateTimeOffset Start)
    {
        public DateTimeOffset End { get; set; }
    }
}

/// <summary>One submission of a scaling request to the node <c>Via</c>, whose process was <c>Process</c>.</summary>
internal sealed record RequestAttempt(DateTimeOffset At, string Id, string Group, int Change, string Via, string? Process)
{
    /// <summary>Null while open, then failed, unknown, unanswered or acknowledged. The last becomes executed or repeat.</summary>
    public string? Outcome { get; init; }

    /// <summary>The node that ran the request. It owned the ID, unless <see cref="BypassedOwner"/> is true.</summary>
    public string? RanOn { get; init; }

    public bool BypassedOwner { get; init; }

    /// <summary>Why the request can never succeed with this ID and body.</summary>
    public string? Rejection { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Whether the event may hold only the start of the ID or the group.</summary>
    public bool IsCutShort { get; init; }
}
