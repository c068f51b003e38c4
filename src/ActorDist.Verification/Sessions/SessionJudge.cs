using ActorDist.Verification.Judgements;
using ActorDist.Verification.UniqueWrites;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Verification.Sessions;

/// <summary>
/// Checks a session guarantee for registers with unique writes. Each process is a session. A key's version order is unknown, but the
/// guarantee implies the order of some pairs. It is violated if those pairs form a cycle, with the initial value first. Use
/// <c>CausalJudge</c> for guarantees across keys.
/// </summary>
/// <remarks>
/// The order of writes is visible only through reads. The verdict for monotonic writes is therefore unknown if monotonic reads is violated.
/// </remarks>
/// <param name="guarantee">The guarantee to check.</param>
/// <param name="initial">The initial value of every key, or null for none.</param>
internal sealed class SessionJudge(SessionGuarantee guarantee, long? initial = null)
{
    private const int MostEdges = 5_000_000;

    /// <summary>The property's name.</summary>
    public string Property => guarantee switch
    {
        SessionGuarantee.ReadYourWrites => "read-your-writes",
        SessionGuarantee.MonotonicReads => "monotonic-reads",
        SessionGuarantee.MonotonicWrites => "monotonic-writes",
        _ => "writes-follow-reads",
    };

    /// <summary>Checks a history.</summary>
    /// <param name="operations">In any order; those that failed are ignored.</param>
    /// <returns>Unknown if a value was written twice to a key, there is a cas, or no session could have shown a violation.</returns>
    public Judgement Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        if (!UniqueWriteHistory.TryRead(Property, operations, initial, out var history, out var judgement))
            return judgement!;
        var tested = 0;
        foreach (var key in Enumerable.Range(0, history.Operations.Length)
            .GroupBy(each => history.Operations[each].Key, StringComparer.Ordinal))
        {
            var versions = new VersionOrder(history, [.. key], guarantee);
            tested += versions.Tested;
            if (versions.Edges > MostEdges)
            {
                return Judgement.Undecided(
                    Property, UnknownReason.MemoryBudget, $"Undecided: key \"{key.Key}\" has more than {MostEdges} pairs to order.", history.Size);
            }

            if (versions.IsObservedOrderCyclic)
            {
                return Judgement.Undecided(
                    Property,
                    UnknownReason.NotJudgeable,
                    $"Undecided: reads of key \"{key.Key}\" are not monotonic within a session, so the order of writes cannot be inferred.",
                    history.Size);
            }

            if (versions.FindCycle() is { } cycle)
                return Violated(history, cycle);
        }

        return tested == 0
            ? Judgement.Undecided(
                Property, UnknownReason.NothingTested, "Undecided: no session has operations to which the guarantee applies.", history.Size)
            : Judgement.Held(
                Property,
                $"No violation in {history.Size.Operations} operations. {tested} pairs of operations within a session were checked.",
                history.Size);
    }

    private Judgement Violated(UniqueWriteHistory history, IReadOnlyList<VersionPair> cycle)
    {
        var accused = cycle.MaxBy(each => history.Operations[each.Second].Call);
        var before = history.Text(accused.First);
        var process = history.Operations[accused.Second].Process;
        var turn = guarantee switch
        {
            SessionGuarantee.ReadYourWrites => $"but the same session had done \"{before}\" before",
            SessionGuarantee.MonotonicReads => $"but the same session had seen a newer value before: \"{before}\"",
            SessionGuarantee.MonotonicWrites => $"but it had seen \"{before}\" before, and the session that wrote both wrote them in the "
                + "opposite order",
            _ => $"but it must have taken effect before the value of the session's earlier read: \"{before}\"",
        };
        var said = history.IsRead(accused.Second)
            ? history.Accuse(accused.Second)
            : $"Process {process} did \"{history.Text(accused.Second)}\" (called at {history.Operations[accused.Second].Call})";
        return Judgement.Violated(
            Property,
            Property,
            $"{said}, {turn}.",
            history.Witness(cycle.SelectMany(each => new[] { each.First, each.Second })),
            history.Size);
    }
}
