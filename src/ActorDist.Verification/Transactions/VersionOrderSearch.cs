using ActorDist.Verification.Graphs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Searches for an order of each key's writes that satisfies a model. Every model has the same axiom: a write that is visible to a read
/// precedes the write that the read returned. The models differ in visibility (Biswas and Enea, "On the complexity of checking
/// transactional consistency", OOPSLA 2019). The search adds every order that the axiom forces and backtracks over the remaining pairs.
/// </summary>
internal sealed class VersionOrderSearch
{
    private readonly string _model;
    private readonly StepCounter _steps;
    private readonly TransactionAccesses _accesses;
    private readonly Reachability _order;
    private readonly SortedSet<int> _changed = [];

    // Snapshot models have two nodes per transaction, its start and its commit. Other models have one.
    private readonly int _nodesEach;
    private readonly bool _ordersReads;
    private readonly bool _allowsConcurrentWrites;
    private Func<int, int, bool>? _causes;

    private VersionOrderSearch(string model, TransactionAccesses accesses, StepCounter steps)
    {
        (_model, _accesses, _steps) = (model, accesses, steps);
        _allowsConcurrentWrites = model is "prefix";
        _nodesEach = model is "prefix" or "snapshot-isolation" or "strong-session-snapshot-isolation" or "strong-snapshot-isolation" ? 2 : 1;
        _ordersReads = _nodesEach == 2 || model is "repeatable-read" or "serializable" or "strong-session-serializable" or "strict-serializable";
        _order = new Reachability(accesses.Count * _nodesEach, steps, node => _changed.Add(node / _nodesEach));
    }

    /// <summary>Held if an order exists, violated if none does, unknown if the steps run out.</summary>
    public static Verdict Run(string model, TransactionAccesses accesses, StepCounter steps)
    {
        var search = new VersionOrderSearch(model, accesses, steps);
        var isFound = search.AddKnownOrder() && search.PropagateAll() && search.ChooseRemaining();
        return steps.IsSpent ? Verdict.Unknown : isFound ? Verdict.Held : Verdict.Violated;
    }

    /// <summary>The kinds of edges, besides those through keys, that a model must respect.</summary>
    public static int TimeOrderOf(string model) => model switch
    {
        "strict-serializable" or "strong-snapshot-isolation" => Dependency.Process | Dependency.RealTime,
        "strong-session-serializable" or "strong-session-snapshot-isolation" => Dependency.Process,
        _ => 0,
    };

    private int Start(int transaction) => transaction * _nodesEach;

    private int Commit(int transaction) => Start(transaction) + _nodesEach - 1;

    /// <summary>The point by which earlier writers of the same key must have committed.</summary>
    private int WritePoint(int transaction) => _allowsConcurrentWrites ? Commit(transaction) : Start(transaction);

    private bool Precedes(int first, int second) => _order.Reaches(Commit(first), Commit(second));

    private bool AddKnownOrder()
    {
        var kinds = TimeOrderOf(_model);

        // Latest first, so that a new edge has few predecessors to update.
        for (var each = _accesses.Count - 1; each >= 0; each--)
        {
            var later = _accesses.TimeOrder.From(each).ToArray().Where(edge => (edge.Kinds & kinds) != 0).Select(edge => edge.To)
                .Concat(_accesses.Writes[each].SelectMany(write => write.Reads).Select(read => read.Transaction));
            if (!later.All(next => _order.TryAdd(Commit(each), Start(next))) || (_nodesEach == 2 && !_order.TryAdd(Start(each), Commit(each))))
                return false;
        }

        if (_model is "causal-cerone")
            _causes = _order.Snapshot();
        return _accesses.KnownOrder.OrderByDescending(pair => pair.First.Transaction).All(pair => TryOrder(pair.First, pair.Second));
    }

    private bool ChooseRemaining()
    {
        var writes = _accesses.Writes.SelectMany(each => each).Reverse().ToArray();
        var choices = new Stack<(int Next, int Checkpoint, KeyWrite First, KeyWrite Second)>();
        (KeyWrite First, KeyWrite Second)? conflict = null;
        for (var next = 0; !_steps.IsSpent;)
        {
            // Retrying the pair that failed last skips quickly over choices that have nothing to do with the failure.
            var pair = conflict is { } last && IsOpen(last.First, last.Second) ? last : NextOpenPair(writes, ref next);
            if (pair is var (first, second))
            {
                choices.Push((next, _order.Checkpoint(), first, second));
                if (TryOrder(first, second) && Propagate())
                    continue;
                conflict = pair;
            }
            else if (PropagateAll())
            {
                return true;
            }

            do
            {
                if (!choices.TryPop(out var choice))
                    return false;
                (next, first, second) = (choice.Next, choice.First, choice.Second);
                _order.RollBack(choice.Checkpoint);
                _changed.Clear();
            }
            while (!(TryOrder(second, first) && Propagate()));
        }

        return false;
    }

    private (KeyWrite First, KeyWrite Second)? NextOpenPair(KeyWrite[] writes, ref int next)
    {
        for (; next < writes.Length; next++)
        {
            var write = writes[next];
            _steps.Spend(write.Key.Writes.Count);
            if (write.Key.Writes.Find(other => other.Transaction > write.Transaction && IsOpen(write, other)) is { } later)
                return (write, later);
        }

        return null;
    }

    private bool IsOpen(KeyWrite one, KeyWrite other) =>
        !Precedes(one.Transaction, other.Transaction) && !Precedes(other.Transaction, one.Transaction);

    private bool PropagateAll()
    {
        _changed.UnionWith(Enumerable.Range(0, _accesses.Count));
        return Propagate();
    }

    /// <summary>Applies the axiom to each transaction that has gained successors. False on a contradiction.</summary>
    private bool Propagate()
    {
        while (_changed.Count > 0)
        {
            var writer = _changed.Max;
            _changed.Remove(writer);
            foreach (var write in _accesses.Writes[writer])
            {
                _steps.Spend(write.Key.Writes.Count);
                if (_steps.IsSpent || IsVisible(write, write.Key.InitialReads) || !TryHide(write, write.Key.InitialReads))
                    return false;
                foreach (var other in write.Key.Writes)
                {
                    var isForced = other != write && (_order.Reaches(WritePoint(writer), Commit(other.Transaction)) || IsVisible(write, other.Reads));
                    if (isForced && !TryOrder(write, other))
                        return false;
                }
            }
        }

        return true;
    }

    private bool TryOrder(KeyWrite first, KeyWrite second) =>
        _order.TryAdd(Commit(first.Transaction), WritePoint(second.Transaction)) && TryHide(second, first.Reads);

    /// <summary>Adds anti-dependencies: the readers started before the write that they missed was committed.</summary>
    private bool TryHide(KeyWrite missed, List<KeyRead> reads)
    {
        foreach (var read in reads)
        {
            if (_ordersReads && read.Transaction != missed.Transaction && !_order.TryAdd(Start(read.Transaction), Commit(missed.Transaction)))
                return false;
        }

        return true;
    }

    private bool IsVisible(KeyWrite write, List<KeyRead> reads)
    {
        _steps.Spend(reads.Count);
        foreach (var read in reads)
        {
            if (_order.Reaches(Commit(write.Transaction), Start(read.Transaction)) && (_ordersReads || MustSeeEarlier(read, write)))
                return true;
        }

        return false;
    }

    /// <summary>Whether a weak model makes a write visible to a transaction that depends on it.</summary>
    private bool MustSeeEarlier(KeyRead read, KeyWrite write)
    {
        var (writer, reads, writes) = (write.Transaction, _accesses.Reads[read.Transaction], _accesses.Writes[read.Transaction]);
        return _model switch
        {
            "cursor-stability" => writes.Exists(own => own.Key == write.Key),
            "monotonic-atomic-view" => reads.Exists(own => own.Step < read.Step && own.Writer == writer),
            "monotonic-view" => reads.Exists(own => own.Step < read.Step && own.Writer is { } source && DependsOnWriter(source))
                || writes.Exists(own => own.Step < read.Step
                    && own.Key.Writes.Exists(other => Precedes(other.Transaction, read.Transaction) && DependsOnWriter(other.Transaction))),
            "read-atomic" => reads.Exists(own => own.Writer == writer),
            "update-atomic" => reads.Exists(own => own.Writer == writer)
                || writes.Exists(own => _accesses.Writes[writer].Exists(other => other.Key == own.Key)),
            "causal-cerone" => _causes!(writer, read.Transaction),
            "consistent-view" or "forward-consistent-view" or "parallel-snapshot-isolation" => true,
            _ => throw new InvalidOperationException($"The model '{_model}' has no visibility rule."),
        };

        bool DependsOnWriter(int transaction) => transaction == writer || Precedes(writer, transaction);
    }
}
