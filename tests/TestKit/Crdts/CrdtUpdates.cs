using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Testing;

/// <summary>Builds updates for any CRDT type from the operations that it lists, so that a test covers a new type by itself.</summary>
internal static class CrdtUpdates
{
    /// <summary>
    /// An update with the type's first operation. Updates with rising numbers each change the value, except that of a flag.
    /// </summary>
    public static CrdtChange Numbered(CrdtType type, int number) => Of(type, type.Acts[0], number);

    public static CrdtChange Of(CrdtType type, string act, int number)
    {
        var change = new CrdtChange(act) { Path = type.Name.EndsWith("map", StringComparison.Ordinal) ? "key" : null };
        return act switch
        {
            "add" or "remove" => change with { Element = $"e{number}" },
            "set" when type.Name is "min-register" => change with { Value = $"-{number}" },
            "set" => change with { Value = $"{number}" },
            "edit" => change with { Insert = $"{number} " },
            _ => change,
        };
    }

    public static bool IsFlag(CrdtType type) => type.Acts[0] is "enable";
}
