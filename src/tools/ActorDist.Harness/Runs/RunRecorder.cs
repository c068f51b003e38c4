using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Runs;

/// <summary>Records a run for its report. All times come from one clock. Thread-safe.</summary>
/// <param name="timeline">Prints events as they happen.</param>
/// <param name="clock">Replaces the timeline's clock.</param>
internal sealed class RunRecorder(DemoTimeline timeline, Func<TimeSpan>? clock = null)
{
    /// <summary>The pseudo-phase of operations that span a phase boundary.</summary>
    public const string AcrossPhases = "across phases";

    /// <summary>The phase before an experiment names one.</summary>
    public const string Setup = "set-up";

    /// <summary>The phase in which clients have ended.</summary>
    public const string Judging = "judging";

    private readonly Lock _lock = new();
    private readonly List<RunEvent> _events = [];
    private readonly List<(string Name, double From)> _phases = [(Setup, 0)];
    private readonly List<OpenFault> _faults = [];
    private readonly List<StoreHistory> _stores = [];
    private readonly List<RunTable> _tables = [];
    private readonly Dictionary<string, IReadOnlyDictionary<string, Judgement>> _verdicts = new(StringComparer.Ordinal);

    /// <summary>The marks for the player.</summary>
    public Timeline Timeline => LazyInitializer.EnsureInitialized(ref field, () => new Timeline(() => Seconds));

    /// <summary>An optional callback for each completed operation.</summary>
    public Action<SeenOperation>? Seen { get; set; }

    /// <summary>The time of histories: nanoseconds since the run's start.</summary>
    public long Now => (long)Elapsed.TotalNanoseconds;

    /// <summary>The phase that the run is in.</summary>
    public string CurrentPhase
    {
        get
        {
            lock (_lock)
                return _phases[^1].Name;
        }
    }

    /// <summary>The event log.</summary>
    public IReadOnlyList<RunEvent> Events
    {
        get
        {
            lock (_lock)
                return [.. _events];
        }
    }

    /// <summary>The phases; the last ends now.</summary>
    public IReadOnlyList<RunPhase> Phases
    {
        get
        {
            lock (_lock)
            {
                return [.. _phases.Select((phase, i) => new RunPhase(
                    phase.Name, phase.From, i + 1 < _phases.Count ? _phases[i + 1].From : Seconds))];
            }
        }
    }

    /// <summary>The faults. Active ones have the current time as their end.</summary>
    public IReadOnlyList<RunFault> Faults
    {
        get
        {
            lock (_lock)
            {
                return [.. _faults.Select(fault =>
                    new RunFault(fault.What, fault.From, fault.To ?? Seconds, [.. fault.Evidence], fault.NotMade) { Shape = fault.Shape })];
            }
        }
    }

    /// <summary>Outcome counts by store, phase and side.</summary>
    public IReadOnlyList<Availability> Availability
    {
        get
        {
            lock (_lock)
                return [.. _stores.SelectMany(store => store.Availability)];
        }
    }

    /// <summary>The measurement tables.</summary>
    public IReadOnlyList<RunTable> Tables
    {
        get
        {
            lock (_lock)
                return [.. _tables];
        }
    }

    private TimeSpan Elapsed => clock?.Invoke() ?? timeline.Clock.Elapsed;

    private double Seconds => Elapsed.TotalSeconds;

    /// <summary>Records and prints an event.</summary>
    public void Say(string what, string detail)
    {
        timeline.Event(what, detail);
        lock (_lock)
            _events.Add(new RunEvent(Seconds, what, detail));
    }

    /// <summary>Records and prints a table.</summary>
    public void Measured(RunTable table)
    {
        timeline.Table(table);
        lock (_lock)
            _tables.Add(table);
    }

    /// <summary>A new phase begins.</summary>
    public void Phase(string name)
    {
        lock (_lock)
            _phases.Add((name, Seconds));
        timeline.Event("phase", name);
    }

    /// <summary>Records an injected fault.</summary>
    /// <param name="on">The target name, used later to add evidence and to end the fault.</param>
    /// <param name="what">The description.</param>
    /// <param name="shape">Where the player draws it.</param>
    public void FaultBegan(string on, string what, FaultShape? shape = null)
    {
        lock (_lock)
            _faults.Add(new OpenFault(on, what, Seconds) { Shape = shape });
    }

    /// <summary>Records a failed injection.</summary>
    public void FaultNotMade(string what, string why)
    {
        lock (_lock)
            _faults.Add(new OpenFault("", what, Seconds) { To = Seconds, NotMade = why });
    }

    /// <summary>Adds evidence to the active faults on a target.</summary>
    public void Observed(string on, string evidence)
    {
        lock (_lock)
        {
            foreach (var fault in Lasting(on).Where(fault => !fault.Evidence.Contains(evidence, StringComparer.Ordinal)))
                fault.Evidence.Add(evidence);
        }
    }

    /// <summary>Marks all faults on a target as healed, with optional final evidence.</summary>
    public void FaultsEnded(string on, string? evidence)
    {
        lock (_lock)
        {
            foreach (var fault in Lasting(on))
            {
                fault.To = Seconds;
                if (evidence is not null)
                    fault.Evidence.Add(evidence);
            }
        }
    }

    /// <summary>Whether a fault on this target is active.</summary>
    public bool IsBroken(string on)
    {
        lock (_lock)
            return Lasting(on).Any();
    }

    /// <summary>Whether an active fault on this target has had no observed effect yet.</summary>
    public bool LacksEvidence(string on)
    {
        lock (_lock)
            return Lasting(on).Any(fault => fault.Evidence.Count == 0);
    }

    /// <summary>Marks all faults as healed.</summary>
    public void EveryFaultEnded()
    {
        lock (_lock)
        {
            foreach (var fault in _faults.Where(fault => fault.To is null))
                fault.To = Seconds;
        }
    }

    /// <summary>Starts recording a store's client history.</summary>
    /// <param name="name">Its name, of letters and hyphens: files are named after it.</param>
    /// <param name="clients">How many clients work at once.</param>
    /// <param name="sideOf">The side of the cluster on which a node is.</param>
    public StoreHistory Store(string name, int clients, Func<string, string> sideOf)
    {
        var store = new StoreHistory(this, name, clients, sideOf);
        lock (_lock)
            _stores.Add(store);
        return store;
    }

    /// <summary>Checks a store's history and caches the results. Its clients must have finished.</summary>
    public IReadOnlyDictionary<string, Judgement> Judge(StoreHistory store)
    {
        if (!_verdicts.TryGetValue(store.Store, out var verdicts))
        {
            timeline.Event("judging", store.Store);
            _verdicts.Add(store.Store, verdicts = StoreChecking.Judge(store.Events()));
        }

        return verdicts;
    }

    /// <summary>The record of everything so far. <see cref="RunRecord"/> explains the parameters.</summary>
    public RunRecord Record(string name, string claim, string world, int seed, string command, DateTimeOffset began, Finding finding) =>
        new(
            name, claim, world, seed, command, began, Nodes: [], Settings: [],
            finding.Verdict, finding.Reason, finding.Counts, Events, Phases, Faults, Availability)
        {
            Tables = Tables,
            Marks = Timeline.After(0),
            Summary = finding.Summary,
        };

    /// <summary>Returns all histories with their Jepsen-style nemesis events and verdicts.</summary>
    public IReadOnlyList<CheckedHistory> Histories() =>
        [.. _stores.Select(store => new CheckedHistory(store.Store, store.Clients, WithFaults(store.Events()), Judge(store)))];

    /// <summary>Merges the faults into a history as nemesis events, in time order.</summary>
    public IReadOnlyList<HistoryEvent> WithFaults(IReadOnlyList<HistoryEvent> events) =>
    [
        .. events.Concat(Faults.Where(fault => fault.NotMade is null).SelectMany(fault => (HistoryEvent[])
            [OfNemesis(fault.From, "start", fault.What), OfNemesis(fault.To, "stop", fault.What)]))
            .OrderBy(each => each.Time)
            .Select((each, index) => each with { Index = index }),
    ];

    private IEnumerable<OpenFault> Lasting(string on) =>
        _faults.Where(fault => fault.To is null && string.Equals(fault.On, on, StringComparison.Ordinal));

    private static HistoryEvent OfNemesis(double seconds, string function, string what) => new(
        0, (long)(seconds * 1e9), HistoryEvent.Nemesis, EventType.Info, function, Key: null, JsonValue.Create(what), Error: null);

    private sealed class OpenFault(string on, string what, double from)
    {
        public string On => on;

        public string What => what;

        public double From => from;

        public double? To { get; set; }

        public List<string> Evidence { get; } = [];

        public string? NotMade { get; init; }

        public FaultShape? Shape { get; init; }
    }
}
