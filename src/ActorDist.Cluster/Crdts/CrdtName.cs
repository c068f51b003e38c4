using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Cluster.Crdts;

/// <summary>Identifies a CRDT.</summary>
/// <param name="Type">The type.</param>
/// <param name="Name">A name of letters, digits and <c>. _ - :</c>. All types share one namespace.</param>
public sealed record CrdtName(CrdtType Type, string Name)
{
    /// <summary>The maximum length of a name.</summary>
    public const int MaxLength = 128;

    /// <summary>The prefix of all CRDT keys in the replicator.</summary>
    public const string Prefix = "crdt/";

    /// <summary>Validates and returns a name.</summary>
    /// <exception cref="CrdtRefusedException">The name is invalid.</exception>
    public static string Checked(string name)
    {
        if (name.Length is 0 or > MaxLength)
            throw new CrdtRefusedException(CrdtRefusal.Malformed, $"a name has 1 to {MaxLength} characters, not {name.Length}");
        foreach (var unit in name)
        {
            if (!char.IsAsciiLetterOrDigit(unit) && unit is not ('.' or '_' or '-' or ':'))
                throw new CrdtRefusedException(CrdtRefusal.Malformed, $"a name may contain only letters, digits and . _ - : but this one contains '{unit}'");
        }

        return name;
    }

    /// <summary>Returns the CRDT that a replicator key belongs to, or null.</summary>
    public static CrdtName? OfKey(string key)
    {
        if (!key.StartsWith(Prefix, StringComparison.Ordinal) || key.Split('/') is not [_, var type, var name, ..] || CrdtTypes.Find(type) is not ReplicatedDataType found)
            return null;
        return new CrdtName(found, name);
    }

    /// <summary><c>type/name</c>.</summary>
    public override string ToString() => $"{Type.Name}/{Name}";
}
