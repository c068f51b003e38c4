namespace ActorDist.Cluster.Names;

/// <summary>What the arguments of commands are names of.</summary>
public static class NameKinds
{
    /// <summary>
    /// The kind of names that an argument takes, for <see cref="ExistingNames"/>; null where its value is none that exists. In braces
    /// stands the argument of the same command whose value belongs there.
    /// </summary>
    /// <param name="palette">The palette.</param>
    /// <param name="command">The command.</param>
    /// <param name="argument">The argument.</param>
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
