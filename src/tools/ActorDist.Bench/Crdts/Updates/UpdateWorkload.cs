namespace ActorDist.Bench.Crdts.Updates;

/// <summary>Updates of one CRDT type.</summary>
/// <param name="Name">counter or set.</param>
/// <param name="Type">The type name in the API.</param>
/// <param name="By">The implementation and its replication style.</param>
/// <param name="Level">The write level: local or majority.</param>
internal sealed record UpdateWorkload(string Name, string Type, string By, string Level)
{
    private const string Counter = "counter";
    private const string Set = "set";
    private const string Akkas = "Akka.DistributedData";
    private const string States = "ActorDist, states";
    private const string Operations = "ActorDist, operations";

    private static readonly (string Name, string Type, string By)[] Types =
    [
        (Counter, "pncounter", Akkas),
        (Counter, "resettable-counter", States),
        (Counter, "op-counter", Operations),
        (Set, "orset", Akkas),
        (Set, "aw-set", States),
        (Set, "op-set", Operations),
    ];

    /// <summary>All workloads, with comparable ones adjacent.</summary>
    public static IReadOnlyList<UpdateWorkload> All { get; } =
    [
        .. from level in (string[])["local", "majority"]
           from each in Types
           select new UpdateWorkload(each.Name, each.Type, each.By, level),
    ];

    /// <summary>True for counter increments, false for set additions and removals.</summary>
    public bool IsCounter => string.Equals(Name, Counter, StringComparison.Ordinal);
}
