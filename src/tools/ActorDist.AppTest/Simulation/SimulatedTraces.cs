extern alias agent;

using System.Text.Json;
using ActorDist.AppTest.Runs;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Following;
using ActorDist.Simulation;
using agent::ActorDist.Agent.Actors;
using agent::ActorDist.Agent.Tapping;
using Akka.Actor;
using AgentKey = agent::ActorDist.Lab.Following.TraceKey;

namespace ActorDist.AppTest.Simulation;

/// <summary>Follows every write through the actors, because only the end of a run tells which one matters.</summary>
internal sealed class SimulatedTraces(ClusterSpec spec)
{
    /// <summary>The writes of several rounds of faults. Older ones have no diagram.</summary>
    private const int Capacity = 20_000;

    /// <summary>A diagram of more is unreadable.</summary>
    private const int MaxRowsPerAttempt = 40;

    /// <summary>The times of a trace are rounded to this.</summary>
    private const double ResolutionMs = 0.1;

    private const double LamportTickMs = ResolutionMs / 100_000;

    /// <summary>The records of a killed process stay.</summary>
    private readonly List<(string Node, ActorTap Tap)> _taps = [];

    private readonly Dictionary<string, RequestPicker> _pickers = new(StringComparer.Ordinal);

    /// <summary>The first step of the HTTP pipeline of a node that is about to start.</summary>
    public RequestPicker PickerFor(string node) => _pickers[node] = new RequestPicker();

    /// <summary>Call it on the node, before the first actor of its system runs.</summary>
    public void Attach(ActorSystem system)
    {
        var node = Machine.Current.Name;
        if (!system.Settings.HasCluster || !_pickers.TryGetValue(node, out var picker))
            return;

        var tap = ActorTap.Of(system);
        tap.NameOf = address => spec.Nodes.FirstOrDefault(each => each.Port == address.Port)?.Name ?? $"{address}";
        tap.Traces.Capacity = Capacity;
        picker.Tap = tap;
        _taps.Add((node, tap));
    }

    /// <inheritdoc cref="IBreakableCluster.RepeatedMessagesOf"/>
    public int RepeatedMessagesOf(IReadOnlyList<Attempt> attempts) => MostAlike(attempts)?.Shared ?? 0;

    /// <summary>The attempts that show a violation, one below the other, each with the faults until the next one began.</summary>
    public List<SequenceRow> DiagramOf(TestResult result)
    {
        var shown = AttemptsToShow(result);
        var faults = new Queue<RunEvent>(result.Story.Where(step => step.What is Story.Fault));
        var rows = new List<SequenceRow>();
        foreach (var (index, attempt) in shown.Index())
        {
            var offset = rows.Select(row => (row.Received ?? row.Sent) + 1).DefaultIfEmpty().Max();
            var steps = TraceOf(attempt).Rows.Where(step => !step.IsAkkas).Take(MaxRowsPerAttempt);
            rows.AddRange(steps.Select(step => RowOf(step, attempt, offset)));

            var until = shown.ElementAtOrDefault(index + 1)?.From ?? double.MaxValue;
            while (rows.Count > 0 && faults.TryPeek(out var fault) && fault.Seconds < until)
            {
                var ms = ((faults.Dequeue().Seconds - attempt.From) * 1000) + ResolutionMs;
                rows.Add(new SequenceRow(SubjectOf(fault), fault.Detail, offset + ms, Problem: Story.Fault));
            }
        }

        return [.. rows.OrderBy(row => row.Sent)];
    }

    /// <summary>
    /// Simulated nodes share a clock, so it orders the rows, and Lamport times only break ties. A message that a partition held back then
    /// arrives after the reply that did not wait for it.
    /// </summary>
    private static SequenceRow RowOf(MessageStep step, Attempt attempt, double offset)
    {
        var sentMs = step.SentMs ?? step.ReceivedMs ?? 0;
        var sent = offset + sentMs + (step.Sent * LamportTickMs);
        var received = offset + (step.ReceivedMs ?? sentMs) + (step.Received * LamportTickMs);
        var lacksLabel = step.From is SequenceRow.Client && !step.Text.Contains(attempt.Label, StringComparison.Ordinal);
        var text = lacksLabel ? $"{step.Text} ({attempt.Label})" : step.Text;
        return new SequenceRow(step.From, text, sent, step.To, received, step.Problem);
    }

    /// <summary>An attempt that waited in a buffer may repeat a write long after its client gave up, so the last need not be it.</summary>
    private List<Attempt> AttemptsToShow(TestResult result)
    {
        if (result.Kind == ViolationKind.Repeated && MostAlike(result.Attempts) is { } pair)
            return [pair.Earlier, pair.Later];

        var attempts = result.Attempts.OrderBy(each => each.From).ToList();
        return [.. attempts.Where((_, index) => index == 0 || index == attempts.Count - 1)];
    }

    /// <summary>The two attempts that delivered the most messages of the same kinds. Null if there are fewer than two.</summary>
    private AttemptPair? MostAlike(IReadOnlyList<Attempt> attempts)
    {
        var delivered = attempts.ToDictionary(attempt => attempt, DeliveredBy);
        var pairs =
            from earlier in attempts
            from later in attempts
            where earlier.Serial < later.Serial
            let shared = delivered[earlier].Sum(kind => Math.Min(kind.Value, delivered[later].GetValueOrDefault(kind.Key)))
            select new AttemptPair(earlier, later, shared);
        return pairs.MaxBy(pair => pair.Shared);
    }

    /// <summary>Counts each kind of message. It leaves out those of the client, and Akka's own forwarding within a node.</summary>
    private Dictionary<string, int> DeliveredBy(Attempt attempt) => TraceOf(attempt).Rows
        .Where(row => row is { IsAkkas: false, Problem: null, From: not SequenceRow.Client, To: not SequenceRow.Client })
        .CountBy(row => row.Text, StringComparer.Ordinal)
        .ToDictionary(StringComparer.Ordinal);

    private string SubjectOf(RunEvent fault) =>
        Array.Find(fault.Detail.Split(' '), spec.Nodes.Select(node => node.Name).ToHashSet(StringComparer.Ordinal).Contains)
        ?? SequenceRow.Client;

    /// <summary>The agent has its own copy of the record's type.</summary>
    private RequestTrace TraceOf(Attempt attempt)
    {
        var key = new AgentKey(attempt.Serial, KeepsContents: false);
        var records = _taps.GroupBy(each => each.Node, each => each.Tap.Traces.Read(key), StringComparer.Ordinal)
            .Select(starts => starts.MaxBy(record => record.Hops.Count));
        return TraceJoiner.Join(attempt.Node, JsonSerializer.Deserialize<List<NodeTrace>>(JsonSerializer.Serialize(records))!);
    }

    private sealed record AttemptPair(Attempt Earlier, Attempt Later, int Shared);
}
