using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads.Crdts;

/// <summary>
/// Checks one read of a CRDT. A client cannot observe which updates an operation has seen, but the levels say which it must have seen,
/// and time and partitions say which it cannot have seen. Each fact is therefore required, forbidden or optional.
/// </summary>
internal sealed class CrdtModel
{
    /// <summary>
    /// The nanoseconds by which two writes must be apart for their timestamps to order them. Timestamps have millisecond resolution, and
    /// each tie adds one.
    /// </summary>
    private const long ClockMargin = 10_000_000;

    private readonly CrdtDefinition _type;
    private readonly FaultWindows _faults;
    private readonly List<(string Fact, long? Count)> _shown;

    /// <summary>The updates that the read may include.</summary>
    private readonly List<CrdtEvent> _possible;

    /// <summary>The updates that the read must include.</summary>
    private readonly HashSet<CrdtEvent> _certain = new(ReferenceEqualityComparer.Instance);

    private CrdtModel(CrdtDefinition type, FaultWindows faults, IEnumerable<CrdtEvent> updates, CrdtEvent read, JsonNode? value)
    {
        (_type, _faults, _shown) = (type, faults, value is null ? [] : [.. type.Facts(value)]);
        _possible = [.. updates.Where(update => update.Outcome != OperationOutcome.Failed && MaySee(read, update))];
        _certain.UnionWith(_possible.Where(update => MustSee(read, update)));
        if (!type.IsOperationBased)
            return;
        // Causal delivery: a replica that shows an update also has everything that the update had seen.
        _certain.UnionWith(_shown.Where(each => each.Count is null).Select(each => Additions(each.Fact)).Where(all => all.Count == 1).Select(all => all[0]));
        foreach (var update in _possible.OrderByDescending(each => each.Call).Where(each => _certain.Any(later => MustSee(later, each))))
            _certain.Add(update);
    }

    /// <summary>Returns what is wrong with the value, or null. The value is null if the node does not know the CRDT.</summary>
    public static string? Check(CrdtDefinition type, FaultWindows faults, IEnumerable<CrdtEvent> updates, CrdtEvent read, JsonNode? value)
    {
        var model = new CrdtModel(type, faults, updates, read, value);
        return model._shown.Select(each => each.Fact).Union(model._possible.SelectMany(each => each.Update!.Adds), StringComparer.Ordinal)
            .Select(model.CheckFact).Append(type.Rule == ConflictRule.Text ? model.CheckText() : null).FirstOrDefault(problem => problem is not null);
    }

    private bool MaySee(CrdtEvent later, CrdtEvent update) =>
        !ReferenceEquals(later, update) && update.Call <= later.Return && !_faults.Separates(update.Node, later.Node, update.Call, later.Return);

    private bool MustSee(CrdtEvent later, CrdtEvent update)
    {
        if (update.Return >= later.Call)
            return false;
        if (!_faults.IsStable(update.Call, later.Return))
            return later.Level is CrdtEvent.Final && update.Level is not "local";

        if (ReadsReplicas(later) && update.Level is not "local")
            return true;

        // A node outside the replica set forwards to any replica.
        if (_type.IsOperationBased && later.Node >= _faults.Replicas)
            return update.Level is "all" || later.Level is CrdtEvent.Final;
        if (later.Node == update.Node || later.Level is CrdtEvent.Final)
            return true;
        if (update.Level is "all")
            return later.Node < _faults.Replicas;
        return later is { Update: null, Level: "all" } && update.Node < _faults.Replicas;
    }

    /// <summary>
    /// Whether an operation sees every update that a majority has acknowledged. An operation-based increment or add does not wait for
    /// them, because its effect would be the same.
    /// </summary>
    private bool ReadsReplicas(CrdtEvent operation)
    {
        if (operation.Level is not ("majority" or "all"))
            return false;
        if (!_type.IsOperationBased || operation.Update is not { } update)
            return true;
        var isAdd = _type.Type is "op-set" && update.Adds.Length > 0;
        return update.Amount is null && !isAdd;
    }

    private bool HasLaterTimestamp(CrdtEvent later, CrdtEvent update) =>
        update.Return < later.Call - ClockMargin && later.Return < long.MaxValue && _faults.ClocksAgree(later.Return);

    private bool MustOverride(CrdtEvent removal, CrdtEvent addition) => _type.Rule switch
    {
        ConflictRule.Permanent => true,
        ConflictRule.Timestamp => HasLaterTimestamp(removal, addition),
        // In Akka's map, a removal must win only if no write of the key is concurrent with it. Even a concurrent write that lost to the
        // current value keeps that value alive.
        ConflictRule.OneValue when _type.Type is "lww-map" =>
            Additions(addition.Update!.Adds[0]).TrueForAll(other => ReferenceEquals(other, removal) || MustSee(removal, other) || MustSee(other, removal))
            && MustSee(removal, addition),
        _ => MustSee(removal, addition) || (_type.Type is "lww-register" && HasLaterTimestamp(removal, addition)),
    };

    private bool MayOverride(CrdtEvent removal, CrdtEvent addition) => _type.Rule switch
    {
        ConflictRule.Permanent => true,
        ConflictRule.Timestamp => !HasLaterTimestamp(addition, removal),
        ConflictRule.OneValue when removal.Update!.Adds.Length > 0 => !ReferenceEquals(removal, addition) && !MustSee(addition, removal),
        _ => MaySee(removal, addition),
    };

    private List<CrdtEvent> Additions(string fact) => _possible.FindAll(each => each.Update!.Adds.Contains(fact, StringComparer.Ordinal));

    private string? CheckFact(string fact)
    {
        var (additions, removals) = (Additions(fact), _possible.FindAll(each => each.Update!.Removes(fact)));
        var shown = _shown.FindAll(each => string.Equals(each.Fact, fact, StringComparison.Ordinal));
        if (shown is [{ Count: not null }] || additions is [{ Update.Amount: not null }, ..])
            return CheckCount(fact, shown.Sum(each => each.Count) ?? 0, additions, removals);
        var (certainAdditions, certainRemovals) = (additions.FindAll(_certain.Contains), removals.FindAll(_certain.Contains));
        var (isRequired, isAllowed) = _type.Rule == ConflictRule.RemoveWins
            ? (certainAdditions.Count > 0 && removals.TrueForAll(removal => certainAdditions.Exists(addition => MustSee(addition, removal))),
                additions.Count > 0 && certainRemovals.TrueForAll(removal => additions.Exists(addition => MaySee(addition, removal))))
            : (certainAdditions.Exists(addition => !removals.Exists(removal => MayOverride(removal, addition))),
                additions.Exists(addition => !certainRemovals.Exists(removal => MustOverride(removal, addition))));
        return shown.Count switch
        {
            0 when isRequired && _type.Rule != ConflictRule.Text => $"'{fact}' is missing, although it was added and no removal can have won",
            1 when !isAllowed => $"'{fact}' is present, although it was {(additions.Count == 0 ? "not added" : "removed or replaced")}",
            > 1 => $"'{fact}' is present {shown.Count} times",
            _ => null,
        };
    }

    private string? CheckCount(string fact, long count, List<CrdtEvent> changes, List<CrdtEvent> removals)
    {
        HashSet<long> sums = [0];
        foreach (var change in changes.Where(change => !removals.Exists(removal => Erases(removal, change))))
        {
            var isRequired = _certain.Contains(change) && !removals.Exists(removal => MaySee(removal, change));
            sums = [.. sums.Select(sum => sum + change.Update!.Amount!.Value), .. isRequired ? [] : sums];
        }

        return count < 0 && _type.Type is "bounded-counter" ? $"'{fact}' is negative"
            : sums.Contains(count) ? null
            : $"'{fact}' is {count}, but the nearest possible sum of its updates is {sums.MinBy(sum => Math.Abs(sum - count))}";

        // Whether a removal certainly cancels an increment. In a map it may not: a node keeps its whole count if it updates the key
        // concurrently with the removal.
        bool Erases(CrdtEvent removal, CrdtEvent change) => _certain.Contains(removal) && MustSee(removal, change)
            && (_type.Type is "resettable-counter"
                || changes.TrueForAll(other => other.Node != change.Node || MustSee(removal, other) || MustSee(other, removal)));
    }

    private string? CheckText()
    {
        var shown = _shown.SelectMany(each => Additions(each.Fact)).ToList();
        var deletions = _possible.FindAll(each => each.Update!.Adds.Length == 0);
        // Find a lower bound on the deleted characters. Concurrent deletions can hit the same one, so count only causally ordered
        // deletions.
        List<CrdtEvent> distinct = [];
        foreach (var deletion in deletions.Where(each => _certain.Contains(each) && distinct.TrueForAll(earlier => MustSee(each, earlier))))
            distinct.Add(deletion);
        var missing = _possible.Except(deletions).Except(shown).ToList();
        return missing.Count(_certain.Contains) > deletions.Count || missing.Count < distinct.Count
                ? $"{missing.Count} characters are missing after {distinct.Count} to {deletions.Count} deletions"
            : shown.Index().Any(each => shown.Skip(each.Index + 1).Any(behind => MustSee(behind, each.Item)))
                ? "a character that was inserted at the start stands behind an older one"
            : null;
    }
}
