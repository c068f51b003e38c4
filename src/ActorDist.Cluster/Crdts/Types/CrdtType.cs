namespace ActorDist.Cluster.Crdts.Types;

/// <summary>Describes a CRDT type to clients.</summary>
/// <param name="name">The type name, such as <c>aw-set</c>.</param>
/// <param name="description">A short description, including how conflicts are resolved.</param>
/// <param name="acts">The supported operations.</param>
public abstract class CrdtType(string name, string description, IReadOnlyList<string> acts)
{
    /// <summary>The type name.</summary>
    public string Name => name;

    /// <summary>A short description.</summary>
    public string Description => description;

    /// <summary>The supported operations. See <see cref="CrdtChange"/>.</summary>
    public IReadOnlyList<string> Acts => acts;

    /// <summary>How the type is replicated.</summary>
    public abstract CrdtFamily Family { get; }

    /// <summary>
    /// The operations whose effect does not depend on the updates that their node has seen. Any other operation waits for a read at its
    /// own level.
    /// </summary>
    internal IReadOnlyList<string> BlindActs { get; init; } = [];

    /// <summary>Validates an update. An unused argument is an error, because ignoring it would silently drop data.</summary>
    /// <exception cref="CrdtRefusedException">The operation is unsupported or has an argument that it does not use.</exception>
    internal void Require(CrdtChange change)
    {
        if (!acts.Contains(change.Act, StringComparer.Ordinal))
            throw CrdtChange.Refused($"type {name} does not support '{change.Act}'; its operations: {string.Join(", ", acts)}");
        var (isMap, isGraph) = (name.EndsWith("map", StringComparison.Ordinal), acts.Contains("edge", StringComparer.Ordinal));
        (string Name, bool IsGiven, bool IsUsed)[] values =
        [
            ("by", change.By is not null, change.Act is "inc" or "dec" or "transfer"),
            ("element", change.Element is not null, change.Act is "add" or "remove"),
            ("value", change.Value is not null, change.Act is "set"),
            ("from", change.From is not null, isGraph),
            ("to", change.To is not null, isGraph || change.Act is "transfer"),
            ("path", change.Path is not null, isMap),
            ("field", change.Field is not null, name is "map" && change.Act is "remove"),
            ("index", change.Index is not null, change.Act is "edit"),
            ("delete", change.Delete is not null, change.Act is "edit"),
            ("insert", change.Insert is not null, change.Act is "edit"),
        ];
        if (Array.Find(values, value => value.IsGiven && !value.IsUsed) is { IsGiven: true } useless)
            throw CrdtChange.Refused($"'{change.Act}' of a {name} does not take '{useless.Name}'");
    }
}
