using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Runs;

/// <summary>A store's client history and its checker results.</summary>
/// <param name="Store">The store.</param>
/// <param name="Clients">The client count. A process number modulo this count identifies its client.</param>
/// <param name="Events">The history, including nemesis events.</param>
/// <param name="Verdicts">One result per consistency model.</param>
internal sealed record CheckedHistory(
    string Store, int Clients, IReadOnlyList<HistoryEvent> Events, IReadOnlyDictionary<string, Judgement> Verdicts)
{
    /// <summary>
    /// The <c>lab judge</c> models that can be rechecked from the events alone. Null for an integer register history, which is checked
    /// against every consistency model.
    /// </summary>
    public IReadOnlyList<string>? Judges { get; init; }

    /// <summary>Reruns those checkers and keeps all other verdicts.</summary>
    /// <exception cref="FormatException">A checker cannot parse the events.</exception>
    public CheckedHistory JudgedAgain() => this with
    {
        Verdicts = Judges is null
            ? StoreChecking.Judge(Events)
            : Verdicts.ToDictionary(
                each => each.Key,
                each => Judges.Contains(each.Key, StringComparer.Ordinal) ? StoreChecking.Judge(each.Key, Events) : each.Value,
                StringComparer.Ordinal),
    };
}
