using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Crdts.Merging;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The types that Akka.DistributedData has.</summary>
internal static class AkkaTypes
{
    public static IEnumerable<CrdtType> All =>
    [
        new AkkaType<GCounter>(
            "gcounter",
            "a counter that only grows",
            ["inc"],
            _ => GCounter.Empty,
            (state, change, on) => AkkaCounters.Add(state, on.Node, change.Amount),
            states => StateJson.Number(AkkaCounters.Value(states[0])),
            (state, nameOf) => new JsonObject { ["added"] = Totals(state, nameOf) },
            state => state.State)
        { BlindActs = ["inc"] },
        new AkkaType<PNCounter>(
            "pncounter",
            "a counter that can increase and decrease",
            ["inc", "dec"],
            _ => PNCounter.Empty,
            Count,
            states => Number(states[0]),
            (state, nameOf) => new JsonObject { ["added"] = Totals(state.Increments, nameOf), ["subtracted"] = Totals(state.Decrements, nameOf) },
            state => state.Increments.State.Concat(state.Decrements.State).GroupBy(pair => pair.Key)
                .Select(node => KeyValuePair.Create(node.Key, ulong.CreateSaturating(node.Sum(pair => (decimal)pair.Value)))))
        { BlindActs = ["inc", "dec"] },
        new AkkaType<GSet<string>>(
            "gset",
            "a set that only grows",
            ["add"],
            _ => GSet<string>.Empty,
            (state, change, _) => state.Add(Element(change)),
            states => StateJson.Texts(states.SelectMany(state => state.Elements)),
            size: state => state.Elements.Sum(Size),
            parts: OwnTypes.SetParts)
        { BlindActs = ["add"] },
        new AkkaType<ORSet<string>>(
            "orset",
            "a set; an add wins over a concurrent remove",
            ["add", "remove"],
            _ => ORSet<string>.Empty,
            (state, change, on) => change.Act is "add" ? state.Add(on.Node, Element(change)) : state.Remove(on.Node, Element(change)),
            states => StateJson.Texts(states.SelectMany(state => state.Elements)),
            size: state => state.Elements.Sum(Size),
            parts: OwnTypes.SetParts)
        { BlindActs = ["add"] },
        new AkkaType<Flag>(
            "flag",
            "a flag that can only be turned on",
            ["enable"],
            _ => Flag.False,
            (state, _, _) => state.SwitchOn(),
            states => JsonValue.Create(states[0].Enabled))
        { BlindActs = ["enable"] },
        new AkkaType<LWWRegister<string>>(
            "lww-register",
            "a value; the write with the latest timestamp wins",
            ["set"],
            node => new LWWRegister<string>(node, "", 0L),
            (state, change, on) => state.WithValue(on.Node, change.Need(change.Value, "value"), Later<string>(on)),
            states => JsonValue.Create(states[0].Value),
            (state, nameOf) => new JsonObject { ["time"] = state.Timestamp, ["by"] = nameOf(state.UpdatedBy) },
            state => [KeyValuePair.Create(state.UpdatedBy, (ulong)state.Timestamp)]),
        new AkkaType<LWWDictionary<string, string>>(
            "lww-map",
            "values by key; the write with the latest timestamp wins",
            ["set", "remove"],
            _ => LWWDictionary<string, string>.Empty,
            (state, change, on) => change.Act is "set"
                ? state.SetItem(on.Node, Key(change), change.Need(change.Value, "value"), Later<string>(on))
                : state.Remove(on.Node, Key(change)),
            states => StateJson.Object(states[0].Entries, pair => pair.Key, pair => JsonValue.Create(pair.Value)),
            size: state => state.Entries.Sum(pair => Size(pair.Key) + Size(pair.Value))),
        new AkkaType<PNCounterDictionary<string>>(
            "pncounter-map",
            "counters by key",
            ["inc", "dec", "remove"],
            _ => PNCounterDictionary<string>.Empty,
            (state, change, on) => change.Act is "remove"
                ? state.Remove(on.Node, Key(change))
                : ObservedRemove.Count(state, on.Node, Key(change), counter => Count(counter, change, on)),
            states => StateJson.Object(states[0].Map().Entries, pair => pair.Key, pair => Number(pair.Value)),
            size: state => state.Entries.Sum(pair => Size(pair.Key))),
        new AkkaType<ORMultiValueDictionary<string, string>>(
            "multimap",
            "sets by key; an add wins over a concurrent remove",
            ["add", "remove"],
            _ => ORMultiValueDictionary<string, string>.Empty,
            (state, change, on) => change switch
            {
                { Act: "add" } => ObservedRemove.Add(state, on.Node, Key(change), Element(change)),
                { Element: { } element } => state.RemoveItem(on.Node, Key(change), element),
                _ => state.Remove(on.Node, Key(change)),
            },
            states => StateJson.Object(states[0].Entries, pair => pair.Key, pair => StateJson.Texts(pair.Value)),
            size: state => state.Entries.Sum(pair => Size(pair.Key) + pair.Value.Sum(Size))),
    ];

    /// <summary>Estimates a string's stored size: its UTF-8 length plus metadata.</summary>
    private static long Size(string text) => Encoding.UTF8.GetByteCount(text) + 32L;

    private static string Element(CrdtChange change) => change.Need(change.Element, "element");

    private static string Key(CrdtChange change) => change.Need(change.Path, "path");

    private static PNCounter Count(PNCounter counter, CrdtChange change, ChangeContext on)
    {
        Int128 amount = change.Signed;
        return AkkaCounters.Add(counter, on.Node, change.Act is "inc" ? amount : -amount);
    }

    private static JsonNode Number(PNCounter counter) => StateJson.Number(AkkaCounters.Value(counter));

    private static JsonObject Totals(GCounter counter, Func<UniqueAddress, string> nameOf) =>
        StateJson.Object(counter.State, pair => nameOf(pair.Key), pair => JsonValue.Create(pair.Value));

    /// <summary>Takes timestamps from the node's possibly skewed clock, but always above the current value's timestamp.</summary>
    private static Clock<T> Later<T>(ChangeContext on)
    {
        var now = on.Clock().Milliseconds;
        return (current, _) => Math.Max(current + 1, now);
    }
}
