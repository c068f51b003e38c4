using ActorDist.Verification.Graphs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// Transactions in call order, with their dependencies and non-cycle anomalies. <see cref="AppendHistory"/> or
/// <see cref="RegisterHistory"/> fills it.
/// </summary>
/// <param name="operations">The transactions in any order.</param>
/// <param name="wrote">The verb for a write in messages: <c>appended</c> or <c>wrote</c>.</param>
/// <param name="written">That verb's past participle.</param>
internal sealed class TransactionHistory(IEnumerable<Operation> operations, string wrote, string written)
{
    private readonly Operation[] _operations = [.. operations.OrderBy(each => each.Call)];
    private readonly HashSet<int> _seen = [];
    private readonly Dictionary<string, Anomaly> _anomalies = new(StringComparer.Ordinal);
    private readonly Dictionary<(int From, int To, int Kind), Dependency.Evidence> _evidence = [];
    private DirectedGraph? _graph;

    /// <summary>The transactions. Other members refer to them by their index here.</summary>
    public ReadOnlySpan<Operation> Operations => _operations;

    /// <summary>The dependency graph. Transactions not known to have committed have no edges.</summary>
    public DirectedGraph Graph => _graph ??= new DirectedGraph(_operations.Length);

    /// <summary>The non-cycle anomalies, with one example of each.</summary>
    public IEnumerable<Anomaly> Anomalies => _anomalies.Values;

    /// <summary>The version order of each object. Empty until the dependencies are connected.</summary>
    public IReadOnlyList<ObjectVersions> Orders { get; private set; } = [];

    /// <summary>Why finding no violation would be inconclusive, or null.</summary>
    public string? Doubt { get; set; }

    /// <summary>How many reads were answered.</summary>
    public int Reads { get; set; }

    /// <summary>
    /// Records that one of a transaction's writes was read, which proves that a transaction with an unknown outcome committed.
    /// </summary>
    public void See(int transaction) => _seen.Add(transaction);

    /// <summary>Whether a transaction is known to have committed.</summary>
    public bool DidHappen(int transaction) => _operations[transaction].Outcome switch
    {
        OperationOutcome.Ok => true,
        OperationOutcome.Failed => false,
        _ => _seen.Contains(transaction),
    };

    /// <summary>Whether a transaction definitely did not commit.</summary>
    public bool DidFail(int transaction) => _operations[transaction].Outcome == OperationOutcome.Failed;

    /// <summary>Adds all dependencies: those through objects, the order of each process, and real time.</summary>
    public void Connect(IReadOnlyList<ObjectVersions> orders)
    {
        Orders = orders;
        foreach (var order in orders)
            order.AddDependencies(this);
        AddProcessOrder();
        AddRealTimeOrder();
    }

    /// <summary>
    /// Builds the graph of process order and real-time order for the given committed transactions. Graph nodes are indexes into the array.
    /// </summary>
    public DirectedGraph TimeOrderOf(int[] members)
    {
        var part = new TransactionHistory(members.Select(each => _operations[each]), wrote, written);
        part._seen.UnionWith(Enumerable.Range(0, members.Length));
        part.Connect([]);
        return part.Graph;
    }

    /// <summary>Adds a dependency and its evidence.</summary>
    public void Add(int from, int to, int kind, Dependency.Evidence evidence)
    {
        if (from != to && _evidence.TryAdd((from, to, kind), evidence))
            Graph.Add(from, to, kind);
    }

    /// <summary>Records an anomaly. The last transaction is the one with the impossible reply.</summary>
    public void Note(string name, ReadOnlySpan<int> transactions, string why) =>
        _anomalies.TryAdd(name, Impossible(name, transactions, why));

    /// <summary>An anomaly whose last transaction got an impossible reply.</summary>
    public Anomaly Impossible(string name, ReadOnlySpan<int> transactions, string why) =>
        new(name, $"{Accuse(transactions[^1])}, but {why}.", Witness(transactions.ToArray()));

    /// <summary>Describes a cycle as an anomaly.</summary>
    /// <param name="name">The anomaly's name.</param>
    /// <param name="cycle">The transactions in order.</param>
    /// <param name="kinds">The kind of each transaction's edge to the next.</param>
    public Anomaly Cycle(string name, IReadOnlyList<int> cycle, IReadOnlyList<int> kinds)
    {
        var evidence = cycle.Select((from, index) => _evidence.GetValueOrDefault((from, cycle[(index + 1) % cycle.Count], kinds[index]))).ToArray();

        // If no transaction in the cycle got a reply, blame a read that revealed their order.
        var answered = cycle.Where(IsAnswered).ToArray();
        int[] observers = answered.Length > 0 ? [] : [.. evidence.Select(each => each.Observer).OfType<int>().Distinct()];
        var accused = answered.Concat(observers).MaxBy(each => _operations[each].Return);
        var steps = cycle.Select((_, index) => Explain(cycle, index, kinds[index], evidence[index]));
        return new Anomaly(
            name,
            $"{Accuse(accused)}, but these dependencies form a cycle: {string.Join("; ", steps)}, where "
            + $"{string.Join(", ", cycle.Select((each, index) =>
                $"T{index + 1} is the transaction of process {_operations[each].Process} called at {_operations[each].Call}"))}.",
            Witness([.. cycle, .. observers]));
    }

    private bool IsAnswered(int transaction) => _operations[transaction].Outcome == OperationOutcome.Ok;

    private string Explain(IReadOnlyList<int> cycle, int index, int kind, Dependency.Evidence evidence)
    {
        var (from, to) = ($"T{index + 1}", $"T{((index + 1) % cycle.Count) + 1}");
        return kind switch
        {
            Dependency.WriteWrite => $"{from} {wrote} {evidence.Before} to {evidence.Key} before {to} {wrote} {evidence.After}",
            Dependency.WriteRead => $"{to} saw {evidence.After}, which {from} had {written} to {evidence.Key}",
            Dependency.ReadWrite => $"{from} did not see {evidence.After}, which {to} {wrote} to {evidence.Key}",
            Dependency.Process => $"{from} preceded {to} in process {_operations[cycle[index]].Process}",
            _ => $"{from} had returned before {to} was called",
        };
    }

    private IReadOnlyList<WitnessOperation> Witness(IEnumerable<int> transactions) =>
        [.. transactions.Select(each => WitnessOperation.From(_operations[each], Text(each)))];

    private string Text(int transaction)
    {
        var operation = _operations[transaction];
        return operation.Outcome switch
        {
            OperationOutcome.Ok => $"transaction ({operation.Output}) committed",
            OperationOutcome.Failed => $"transaction ({operation.Input}) failed",
            _ => $"transaction ({operation.Input}) without a reply",
        };
    }

    private string Accuse(int transaction)
    {
        var operation = _operations[transaction];
        return $"Process {operation.Process} got an impossible reply: {Text(transaction)} (called at {operation.Call}, returned at "
            + $"{operation.Return})";
    }

    private void AddProcessOrder()
    {
        var last = new Dictionary<int, int>();
        for (var index = 0; index < _operations.Length; index++)
        {
            if (!DidHappen(index))
                continue;
            if (last.TryGetValue(_operations[index].Process, out var before))
                Graph.Add(before, index, Dependency.Process);
            last[_operations[index].Process] = index;
        }
    }

    /// <summary>Adds real-time edges, omitting those implied by transitivity.</summary>
    private void AddRealTimeOrder()
    {
        var returns = Enumerable.Range(0, _operations.Length).Where(IsAnswered).OrderBy(index => _operations[index].Return).ToArray();
        var front = new List<int>();
        var next = 0;
        for (var index = 0; index < _operations.Length; index++)
        {
            var call = _operations[index].Call;
            for (; next < returns.Length && _operations[returns[next]].Return < call; next++)
            {
                var done = returns[next];
                front.RemoveAll(each => _operations[each].Return < _operations[done].Call);
                front.Add(done);
            }

            if (!DidHappen(index))
                continue;
            foreach (var before in front)
                Graph.Add(before, index, Dependency.RealTime);
        }
    }
}
