namespace ActorDist.Cluster.Names;

/// <summary>Maps command arguments to the kinds of names that complete them.</summary>
internal static class NameKinds
{
    /// <summary>
    /// Returns the <see cref="ExistingNames"/> kind for an argument, or null if it does not name an existing object. A placeholder in
    /// braces stands for the value of another argument of the same command.
    /// </summary>
    public static string? Of(string palette, string command, string argument) => (palette, argument) switch
    {
        ("register" or "txn", "key") => "register",
        ("recipe", "key") => command is "watch" ? ExistingNames.AnyKey : command.Split(' ')[0],
        ("recipe", "session") => "session",
        ("crdt", "key") => "crdt",
        ("autoscale" or "cloud", "group") => "scaling-group",
        ("autoscale", "policy") => "policy:{group}",
        ("autoscale", "tenant") => "tenant",
        ("autoscale", "id") => "request",
        ("cluster-sharding", "region") => "region",
        ("cluster", "address") => "address",
        ("replicas", "old" or "with" or "node") or ("crdt", "node") => "node",
        ("fault", "node" or "nodes" or "from" or "to" or "over" or "a" or "b") => "node",
        _ => null,
    };
}
