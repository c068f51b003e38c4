using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>The registers that a transaction accesses.</summary>
/// <param name="All">All registers that it reads.</param>
/// <param name="Written">Those that either branch may write, including the idempotency record.</param>
/// <param name="Expected">The client's earlier reads that must still be current.</param>
internal sealed record TransactionKeys(
    IReadOnlyCollection<RegisterKey> All, IReadOnlySet<RegisterKey> Written, IReadOnlyList<TransactionRead> Expected)
{
    public bool MayWrite => Written.Count > 0;

    /// <summary>Collects a request's registers.</summary>
    /// <exception cref="FormatException">A name is invalid, or there are too many registers.</exception>
    public static TransactionKeys Of(TransactionRequest request)
    {
        // The keys are sorted, so that competing transactions try the same register first.
        var all = new SortedSet<RegisterKey>();
        var written = new HashSet<RegisterKey>();
        foreach (var condition in request.Compare)
            all.Add(TransactionPlan.Key(condition.Key));
        foreach (var step in request.Failure.Count == 0 ? request.Success : request.Success.Concat(request.Failure))
        {
            var key = TransactionPlan.Key(step.Key);
            all.Add(key);
            if (step.Kind != TransactionOperationKind.Get)
                written.Add(key);
        }

        var expected = request.Reads.Count == 0 ? [] : ExpectedOf(request);
        foreach (var read in expected)
            all.Add(TransactionPlan.Key(read.Key));
        if (all.Count == 0 && request.Name is null)
            throw new FormatException("a transaction needs a condition or a step");
        if (request.Name is { } name)
        {
            if (name.Length == 0)
                throw new FormatException("the name of a transaction must not be empty; omit it instead");
            all.Add(TransactionResultStateMachine.KeyOf(name));
            written.Add(TransactionResultStateMachine.KeyOf(name));
        }

        if (all.Count > TransactionRequest.MaxRegisters)
        {
            throw new FormatException(
                $"a transaction has 1 to {TransactionRequest.MaxRegisters} registers, counting its name as one; this one has {all.Count}");
        }

        return new TransactionKeys(all.ToArray(), written, expected);
    }

    private static TransactionRead[] ExpectedOf(TransactionRequest request)
    {
        if (!request.Isolation.ReadsOneMoment())
            return [.. request.Reads.Where(read => read.IsHeld)];

        var accessed = request.Compare.Select(condition => condition.Key)
            .Concat(request.Success.Concat(request.Failure).Select(step => step.Key))
            .ToHashSet(StringComparer.Ordinal);

        // Under snapshot isolation, accessing a new register requires all earlier reads to be current. If the request uses only registers
        // that it has read, the remaining ones may have changed.
        if (request.Isolation == Isolation.Snapshot && !accessed.IsSubsetOf(request.Reads.Select(read => read.Key)))
            return [.. request.Reads];
        return [.. request.Reads.Where(read => read.IsHeld || accessed.Contains(read.Key) || request.Isolation.Holds(read.Key))];
    }
}
