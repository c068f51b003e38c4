extern alias agent;

using System.Text.Json;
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

    /// <summary>The first and the last attempt of a write as one diagram, with the faults that struck during or after each.</summary>
    public List<SequenceRow> DiagramOf(IReadOnlyList<Attempt> attempts, IReadOnlyList<RunEvent> story)
    {
        var shown = attempts.OrderBy(each => each.From).Where((_, index) => index == 0 || index == attempts.Count - 1).ToList();
        var rows = new List<SequenceRow>();
        foreach (var (index, attempt) in shown.Index())
        {
            var offset = End(rows);
            var steps = TraceOf(attempt).Rows.Where(row => !row.IsAkkas).Take(MaxRowsPerAttempt);
            rows.AddRange(steps.Select(row =>
                new SequenceRow(row.From, row.Text, offset + row.Sent, row.To, offset + row.Received, row.Problem)));

            var until = shown.ElementAtOrDefault(index + 1)?.From ?? double.MaxValue;
            var faults = story.Where(step => step.What is Story.Fault && step.Seconds >= attempt.From && step.Seconds < until);
            foreach (var fault in faults.Where(_ => rows.Count > 0))
                rows.Add(new SequenceRow(SubjectOf(fault), fault.Detail, End(rows) + 1, Problem: Story.Fault));
        }

        return rows;
    }

    private static double End(List<SequenceRow> rows) => rows.Select(row => row.Received ?? row.Sent).DefaultIfEmpty().Max();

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
}
