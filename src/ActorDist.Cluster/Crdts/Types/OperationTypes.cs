using System.Text.Json.Nodes;
using ActorDist.Core.Crdts.Operations;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The operation-based types. Each has a state-based counterpart.</summary>
internal static class OperationTypes
{
    public static IEnumerable<CrdtType> All =>
    [
        new OperationType<OperationCounter>(
            "op-counter",
            "a counter that can increase and decrease",
            ["inc", "dec"],
            _ => new OperationCounter(),
            (_, change) => OperationCounter.Add(change.Act is "inc" ? change.Signed : change.Negated()),
            state => StateJson.Number(state.Value))
        { BlindActs = ["inc", "dec"] },
        new OperationType<OperationSet>(
            "op-set",
            "a set; an add wins over a concurrent remove",
            ["add", "remove"],
            _ => new OperationSet(),
            (state, change) => change.Act is "add"
                ? state.Add(change.Need(change.Element, "element"))
                : state.Remove(change.Need(change.Element, "element")),
            state => StateJson.Texts(state.Elements),
            (state, json) => json.Of(state.Entries))
        { BlindActs = ["add"] },
        new OperationType<OperationRegister>(
            "op-register",
            "a value; concurrent writes are all kept until a later write replaces them",
            ["set"],
            _ => new OperationRegister(),
            (state, change) => change.IsRestored
                ? OperationRegister.Concurrent(change.Need(change.Value, "value"))
                : state.Set(change.Need(change.Value, "value")),
            state => StateJson.Texts(state.Values),
            (state, json) => json.Of(state.Entries)),
        new OperationType<OperationText>(
            "op-text",
            "collaborative text; each operation either inserts or deletes",
            ["edit"],
            origin => new OperationText(origin),
            (state, change) => (change.Delete ?? 0, change.Insert ?? "") switch
            {
                (0, var insert) => state.Insert(change.Index ?? 0, insert),
                (var delete, "") => state.Delete(change.Index ?? 0, delete),
                _ => throw CrdtChange.Refused("an operation cannot both insert and delete; send two operations"),
            },
            state => JsonValue.Create(state.Text)),
    ];
}
