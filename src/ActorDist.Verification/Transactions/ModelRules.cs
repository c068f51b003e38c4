using System.Runtime.InteropServices;
using ActorDist.Verification.Graphs;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Checks the models that no named cycle type covers. Most require a transaction to see all writes of the transactions that it depends on,
/// so the check looks for a read that misses one. Follows Cerone, Bernardi and Gotsman (CONCUR 2015), Adya (1999) for monotonic view and
/// cursor stability, and Bailis et al. ("Highly available transactions", VLDB 2013) for monotonic atomic view.
/// </summary>
internal sealed class ModelRules
{
    private static readonly Dictionary<string, Rule> Rules = new(StringComparer.Ordinal)
    {
        ["cursor-stability"] = new("G-cursor", ByReads: false, ByWrites: true, IsSameObject: true),
        ["monotonic-atomic-view"] = new("OTV", ByReads: true, ByWrites: false, IsOrdered: true),
        ["monotonic-view"] = new("G-monotonic", ByReads: true, ByWrites: true, IsTransitive: true, IsOrdered: true),
        ["read-atomic"] = new("fractured-read", ByReads: true, ByWrites: false),
        ["update-atomic"] = new("write-conflict", ByReads: true, ByWrites: true),
        ["causal-cerone"] = new("causality-violation", ByReads: true, ByWrites: false, IsTransitive: true),
        ["parallel-snapshot-isolation"] = new("G-single", ByReads: true, ByWrites: true, IsTransitive: true),
    };

    private readonly TransactionHistory _history;
    private readonly List<(ObjectVersions Order, int Step, int Place)>[] _reads;
    private readonly List<(ObjectVersions Order, int Step, int Place)>[] _writes;
    private long _steps;

    /// <summary>Rules for a history.</summary>
    /// <param name="history">The transactions with their dependencies.</param>
    /// <param name="steps">Dependencies that may be looked at.</param>
    public ModelRules(TransactionHistory history, long steps)
    {
        _history = history;
        _steps = steps;
        _reads = [.. history.Operations.ToArray().Select(_ => new List<(ObjectVersions, int, int)>())];
        _writes = [.. history.Operations.ToArray().Select(_ => new List<(ObjectVersions, int, int)>())];
        foreach (var order in history.Orders)
        {
            foreach (var read in order.Reads)
                _reads[read.Reader].Add((order, read.Step, read.Place));
            for (var place = 0; place < order.Versions.Count; place++)
                _writes[order.Versions[place].Writer].Add((order, order.Versions[place].Step, place));
            foreach (var version in order.Unseen)
                _writes[version.Writer].Add((order, version.Step, order.Versions.Count));
        }
    }

    /// <summary>Whether the step budget ran out before the check finished.</summary>
    public bool IsSpent => _steps < 0;

    /// <summary>An anomaly that violates a model. Null if none was found or the model has no rule here.</summary>
    public Anomaly? Against(string model)
    {
        if (model is "prefix")
            return NoPrefix();
        return Rules.TryGetValue(model, out var rule)
            ? _history.Graph.Cyclic(Dependency.All).SelectMany(component => component).Select(reader => Missing(reader, rule)).FirstOrDefault(each => each is not null)
            : null;
    }

    private Anomaly? Missing(int reader, Rule rule)
    {
        var seen = Seen(reader, rule);
        foreach (var (order, step, place) in _reads[reader])
        {
            foreach (var missed in order.Missed(place))
            {
                if (--_steps < 0)
                    return null;
                if (missed.Writer == reader || !seen.TryGetValue((missed.Writer, rule.IsSameObject ? order : null), out var since))
                    continue;
                if (!rule.IsOrdered || since < step)
                {
                    return _history.Impossible(
                        rule.Anomaly, [missed.Writer, reader],
                        $"it depends on another transaction and missed that transaction's write of {missed.Value} to {order.Key}");
                }
            }
        }

        return null;
    }

    /// <summary>The transactions that the reader depends on, each with the first step at which it does.</summary>
    private Dictionary<(int Writer, ObjectVersions? Order), int> Seen(int reader, Rule rule)
    {
        var seen = new Dictionary<(int, ObjectVersions?), int>();
        var left = new Stack<int>();
        foreach (var (writer, order, step) in Sources(reader, rule).OrderBy(source => source.Step))
        {
            if (seen.TryAdd((writer, rule.IsSameObject ? order : null), step))
                left.Push(writer);
            while (rule.IsTransitive && _steps >= 0 && left.TryPop(out var each))
            {
                foreach (var (before, _, _) in Sources(each, rule))
                {
                    _steps--;
                    if (seen.TryAdd((before, null), step))
                        left.Push(before);
                }
            }
        }

        return seen;
    }

    private IEnumerable<(int Writer, ObjectVersions Order, int Step)> Sources(int transaction, Rule rule)
    {
        if (rule.ByReads)
        {
            foreach (var (order, step, place) in _reads[transaction])
            {
                if (place > 0)
                    yield return (order.Versions[place - 1].Writer, order, step);
            }
        }

        if (!rule.ByWrites)
            yield break;
        foreach (var (order, step, place) in _writes[transaction])
        {
            // A transitive rule needs only the previous version, which depends on all earlier ones.
            for (var before = place - 1; before >= (rule.IsTransitive ? Math.Max(0, place - 1) : 0); before--)
                yield return (order.Versions[before].Writer, order, step);
        }
    }

    /// <summary>
    /// Checks that snapshots are prefixes of one total order. That fails if there is a cycle in which every anti-dependency follows a
    /// write-read edge (Cerone, Gotsman and Yang, "Algebraic laws for weak consistency", CONCUR 2017).
    /// </summary>
    private Anomaly? NoPrefix()
    {
        var graph = new DirectedGraph(_history.Graph.Nodes);
        for (var from = 0; from < graph.Nodes; from++)
        {
            foreach (var (to, through) in Hops(from))
            {
                if (to == from)
                    return Cycle([from]);
                graph.Add(from, to, through is null ? Dependency.WriteWrite : Dependency.ReadWrite);
            }
        }

        return graph.Cyclic(Dependency.All) is [[var first, ..], ..] && graph.ShortestPath(first, first, Dependency.All, ref _steps) is { } cycle
            ? Cycle(cycle)
            : null;
    }

    /// <summary>The successors by one write-write or write-read edge, or by a write-read edge followed by an anti-dependency.</summary>
    private IEnumerable<(int To, int? Through)> Hops(int from)
    {
        foreach (var edge in _history.Graph.From(from).ToArray())
        {
            if ((edge.Kinds & Dependency.Flow) != 0)
                yield return (edge.To, null);
            if ((edge.Kinds & Dependency.WriteRead) == 0)
                continue;
            foreach (var next in _history.Graph.From(edge.To).ToArray())
            {
                if ((next.Kinds & Dependency.ReadWrite) != 0)
                    yield return (next.To, edge.To);
            }
        }
    }

    private Anomaly Cycle(List<int> hops)
    {
        var cycle = new List<int>();
        var kinds = new List<int>();
        for (var index = 0; index < hops.Count; index++)
        {
            var to = hops[(index + 1) % hops.Count];
            cycle.Add(hops[index]);
            if (Hops(hops[index]).Where(hop => hop.To == to).MinBy(hop => hop.Through ?? -1).Through is { } through)
            {
                kinds.Add(Dependency.WriteRead);
                cycle.Add(through);
                kinds.Add(Dependency.ReadWrite);
            }
            else
            {
                kinds.Add(Dependency.Weakest(_history.Graph.KindsOf(hops[index], to) & Dependency.Flow));
            }
        }

        return _history.Cycle("non-prefix", cycle, kinds);
    }

    /// <summary>The conditions under which a transaction must see all of another's writes.</summary>
    /// <param name="Anomaly">The name of a violation.</param>
    /// <param name="ByReads">Applies if it read one of the other's writes.</param>
    /// <param name="ByWrites">Applies if it overwrote one of the other's writes.</param>
    /// <param name="IsTransitive">Also applies to indirect dependencies.</param>
    /// <param name="IsOrdered">Applies only to reads after the dependent step.</param>
    /// <param name="IsSameObject">Applies only to the same object.</param>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Rule(
        string Anomaly, bool ByReads, bool ByWrites, bool IsTransitive = false, bool IsOrdered = false, bool IsSameObject = false);
}
