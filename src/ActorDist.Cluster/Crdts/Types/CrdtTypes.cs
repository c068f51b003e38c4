namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The registry of CRDT types.</summary>
internal static class CrdtTypes
{
    private static readonly Dictionary<string, CrdtType> ByName =
        AkkaTypes.All.Concat(OwnTypes.All).Concat(OperationTypes.All).ToDictionary(type => type.Name, StringComparer.Ordinal);

    /// <summary>All types, starting with Akka's.</summary>
    public static IReadOnlyCollection<CrdtType> All => ByName.Values;

    /// <summary>Returns the named type, or null.</summary>
    public static CrdtType? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Returns the named type.</summary>
    /// <exception cref="CrdtRefusedException">The type is unknown.</exception>
    public static CrdtType Named(string name) => Find(name)
        ?? throw new CrdtRefusedException(CrdtRefusal.NotFound, $"there is no type '{name}'; types: {string.Join(", ", ByName.Keys)}");
}
