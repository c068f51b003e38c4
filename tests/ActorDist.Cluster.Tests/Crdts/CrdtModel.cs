using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Computes a CRDT's value from the updates that a replica knows, without states or merges.</summary>
/// <param name="updates">In the order of their timestamps.</param>
internal sealed class CrdtModel(IReadOnlyList<CrdtModel.Step> updates)
{
    /// <summary>The types whose longer definitions are in <c>CrdtLawTests</c>.</summary>
    public static bool IsDefinedElsewhere(string type) => type is "map" or "text" or "dag" or "aw-graph" or "2p2p-graph";

    /// <summary>The expected value. <paramref name="actual"/> decides the one case that the rule of <c>lww-map</c> leaves open.</summary>
    public JsonNode? ValueOf(string type, JsonNode actual) => JsonSerializer.SerializeToNode<object>(type switch
    {
        "gcounter" or "pncounter" or "bounded-counter" or "resettable-counter" =>
            updates.Where(step => !IsSeenBy(step, "reset")).Sum(Amount),
        "gset" or "orset" or "aw-set" => Elements(Of("add").Where(add => !IsSeenBy(add, "remove"))),
        "rw-set" => Elements(Of("add").Where(add => About(add, "remove").All(remove => IsSeenBy(remove, "add")))),
        "2p-set" => Elements(Of("add").Where(add => !About(add, "remove").Any())),
        "lww-set" => Elements(Of("add").Where(add => About(add, "remove").All(remove => remove.Id < add.Id))),
        "flag" or "ew-flag" => Of("enable").Any(enable => !IsSeenBy(enable, "disable")),
        "dw-flag" => Of("enable").Any() && Of("disable").All(disable => IsSeenBy(disable, "enable")),
        "lww-register" => updates[^1].Change.Value!,
        "mv-register" => Sorted(updates.Where(set => !IsSeenBy(set, "set")).Select(set => set.Change.Value!)),
        "max-register" => updates.Max(set => long.Parse(set.Change.Value!, CultureInfo.InvariantCulture)),
        "min-register" => updates.Min(set => long.Parse(set.Change.Value!, CultureInfo.InvariantCulture)),
        "multimap" => ByKey(Elements),
        "pncounter-map" => ByKey(live => live.GroupBy(step => step.Node).Sum(node => Total(node.Last()))),
        "lww-map" => ByKey(live => Latest(live.Last(), actual)),
        _ => throw new ArgumentException($"{type} has no model", nameof(type)),
    });

    private static long Amount(Step step) => step.Change.Act switch { "inc" => step.Change.Signed, "dec" => -step.Change.Signed, _ => 0 };

    private static string[] Sorted(IEnumerable<string> texts) => [.. texts.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private static string[] Elements(IEnumerable<Step> adds) => Sorted(adds.Select(add => add.Change.Element!));

    /// <summary>A node's count as of its last update: its updates that it did not know to be removed.</summary>
    private long Total(Step last)
    {
        var before = About(last, "inc").Concat(About(last, "dec")).Where(step => step.Node == last.Node && step.Id < last.Id)
            .MaxBy(step => step.Id);
        var startsAnew = before is null || About(last, "remove").Any(remove => remove.Saw(before) && last.Saw(remove));
        return Amount(last) + (startsAnew ? 0 : Total(before!));
    }

    /// <summary>A merge discards the older of two concurrent values, so removing only the newer cannot always bring it back.</summary>
    private string? Latest(Step live, JsonNode actual)
    {
        var shown = (string?)actual[live.Change.Path!];
        var concurrent = About(live, "set").Where(set => !live.Saw(set)).ToList();
        return concurrent.Exists(set => set.Id > live.Id) && concurrent.Select(set => set.Change.Value).Contains(shown, StringComparer.Ordinal)
            ? shown
            : live.Change.Value;
    }

    private Dictionary<string, T> ByKey<T>(Func<IEnumerable<Step>, T> value) => updates
        .Where(step => step.Change.Act is not "remove" && !IsSeenBy(step, "remove"))
        .GroupBy(step => step.Change.Path!, StringComparer.Ordinal)
        .ToDictionary(key => key.Key, key => value(key), StringComparer.Ordinal);

    private IEnumerable<Step> Of(string act) => updates.Where(step => string.Equals(step.Change.Act, act, StringComparison.Ordinal));

    private IEnumerable<Step> About(Step step, string act) =>
        Of(act).Where(other => (other.Change.Path, other.Change.Element ?? step.Change.Element) == (step.Change.Path, step.Change.Element));

    private bool IsSeenBy(Step step, string act) => About(step, act).Any(other => other.Saw(step));

    /// <summary>An update, with the updates that its node knew.</summary>
    internal sealed record Step(int Id, int Node, CrdtChange Change, ImmutableSortedSet<int> Seen)
    {
        public bool Saw(Step other) => Seen.Contains(other.Id);
    }
}
