using ActorDist.Harness.Runs;
using static ActorDist.Course.Experiments.Transactions.Orders.TransactionSearch;

namespace ActorDist.Course.Experiments.Transactions.Orders;

/// <summary>Exhaustively checks every interleaving of a few small transactions.</summary>
/// <param name="rules">The rules of the protocol, one of them broken for a mutant.</param>
internal sealed class TransactionOrders(TransactionRules rules) : ISimulatedExperiment
{
    private static readonly Plan Transfer = new([0, 1], [0, 1]);

    /// <inheritdoc/>
    public string Name => "transaction-orders";

    /// <inheritdoc/>
    public string Claim =>
        "Transactions stay atomic and serializable in every interleaving, even if a node finishes one late, twice or only in part.";

    /// <inheritdoc/>
    public string Explanation =>
        "A transaction is committed once all of its registers have voted for it, and each vote is final. Any node can read the votes "
        + "and finish the transaction, and doing so again changes nothing.";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, ISimulatedExperiment> Mutants => new Dictionary<string, ISimulatedExperiment>(StringComparer.Ordinal)
    {
        ["deny-without-fence"] = new TransactionOrders(new TransactionRules { DenialsStand = false }),
        ["lock-without-version"] = new TransactionOrders(new TransactionRules { VotesCompare = false }),
        ["read-without-lock"] = new TransactionOrders(new TransactionRules { ReadsVote = false }),
        ["commit-without-all-votes"] = new TransactionOrders(new TransactionRules { AllMustVote = false }),
        ["abort-by-time-out"] = new TransactionOrders(new TransactionRules { AbortsNeedDenials = false }),
        ["settled-is-forgotten"] = new TransactionOrders(new TransactionRules { SettledIsKnown = false }),
        ["forget-at-once"] = new TransactionOrders(new TransactionRules { ForgettingComesLast = false }),
        ["forgotten-is-never"] = new TransactionOrders(new TransactionRules { ForgottenIsOpen = false }),
        ["same-id-new-stamps"] = new TransactionOrders(new TransactionRules { NewReadsNewName = false }),
        ["plain-write-through-lock"] = new TransactionOrders(new TransactionRules { PlainWritesWait = false }),
    };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation)
    {
        (string What, TransactionSearch Search)[] meetings =
        [
            ("a transfer beside plain writes", new TransactionSearch(rules, 2, [Transfer], 0, 1)),
            ("a transfer beside many plain writes", new TransactionSearch(rules, 2, [Transfer]) { HasCrowd = true }),
            ("two that read both registers and write one each", new TransactionSearch(rules, 2, [new Plan([0, 1], [0]), new Plan([0, 1], [1])])),
            ("two transfers", new TransactionSearch(rules, 2, [Transfer, Transfer])),
        ];
        var counts = new List<(string, long)>();
        foreach (var (what, search) in meetings)
        {
            run.Phase(what.Replace(' ', '-'));
            var found = await Task.Run(() => search.Run(cancellation), cancellation);
            counts.Add(($"states of {what}", search.States));
            if (found is null)
                continue;
            run.Measured(new RunTable(
                $"{what}: the shortest counterexample",
                ["", "step"],
                [.. found.Select((step, number) => (string[])[$"{number + 1}", step])]));
            return Finding.Violated($"{what}: after {found.Count - 1} steps {found[^1]}", [.. counts]);
        }

        return Finding.Held([.. counts]);
    }
}
