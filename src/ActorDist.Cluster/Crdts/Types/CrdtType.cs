namespace ActorDist.Cluster.Crdts.Types;

/// <summary>A replicated type as the doors know it: its name, what it is, and what can be done to it.</summary>
/// <param name="name">Its name, such as <c>aw-set</c>.</param>
/// <param name="description">What it is and who wins, in a few words.</param>
/// <param name="acts">What can be done to it.</param>
public abstract class CrdtType(string name, string description, IReadOnlyList<string> acts)
{
    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>What it is.</summary>
    public string Description => description;

    /// <summary>What can be done to it; see <see cref="CrdtChange"/>.</summary>
    public IReadOnlyList<string> Acts => acts;

    /// <summary>Where it comes from.</summary>
    public abstract CrdtFamily Family { get; }

    /// <summary>Fails unless the type has the act, and the act a use for all that is given: what is left out of a change would be lost silently.</summary>
    /// <exception cref="CrdtRefusedException">It has not.</exception>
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
