using ActorDist.Harness.Checking;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Harness.Runs;

/// <summary>Checks a store's history against every supported single-object consistency model.</summary>
internal static class StoreChecking
{
    /// <summary>The strongest model.</summary>
    public const string Linearizable = "linearizable";

    private const string Sequential = "sequential";

    /// <summary>The time limit per model, after which the verdict is unknown.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);

    /// <summary>A shorter limit, because with unknown outcomes this search either ends quickly or not at all.</summary>
    private static readonly TimeSpan SequentialPatience = TimeSpan.FromSeconds(2);

    private static readonly (string Model, string Judge)[] Models =
    [
        (Linearizable, "cas-register"),
        (Sequential, Sequential),
        ("causal", "causal"),
        ("writes-follow-reads", "writes-follow-reads"),
        ("monotonic-reads", "monotonic-reads"),
        ("monotonic-writes", "monotonic-writes"),
        ("read-your-writes", "read-your-writes"),
        ("fresh-reads", "fresh-reads"),
    ];

    /// <summary>Checks a history of initially empty registers.</summary>
    /// <exception cref="FormatException">The events are not a register history.</exception>
    public static IReadOnlyDictionary<string, Judgement> Judge(IReadOnlyList<HistoryEvent> events)
    {
        var verdicts = new Dictionary<string, Judgement>(StringComparer.Ordinal);
        foreach (var (model, judge) in Models)
        {
            // Linearizability implies every other model.
            verdicts.Add(
                model,
                (verdicts.GetValueOrDefault(Linearizable) is { Verdict: Verdict.Held } strongest ? strongest : Judge(judge, events)) with { Property = model });
        }

        return verdicts;
    }

    /// <summary>Runs one named <c>lab judge</c> checker.</summary>
    /// <exception cref="FormatException">The checker cannot parse the events.</exception>
    public static Judgement Judge(string judge, IReadOnlyList<HistoryEvent> events)
    {
        using var bound = new CancellationTokenSource(string.Equals(judge, Sequential, StringComparison.Ordinal) ? SequentialPatience : Patience);
        return HistoryCheckers.Run(judge, events, new HistoryReading(Initial: null, FailedCas.ByError, NilRead.Observation), bound.Token);
    }
}
