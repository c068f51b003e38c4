namespace ActorDist.Lab.Applications;

/// <summary>Nodes that run the same project with the same settings.</summary>
internal sealed record GroupPlan
{
    /// <summary>A project file or its folder, relative to this file. The default is the project beside this file.</summary>
    public string Project { get; init; } = ".";

    /// <summary>The number of nodes. The default is 1.</summary>
    public int Count { get; init; } = 1;

    /// <summary>False for a program that does not join the Akka cluster, such as a web front end. The default is true.</summary>
    public bool Member { get; init; } = true;

    /// <summary>False if the lab must send no requests to these nodes, because they serve other routes. The default is true.</summary>
    public bool Traffic { get; init; } = true;

    /// <summary>Akka roles that replace the application's own.</summary>
    public IReadOnlyList<string>? Roles { get; init; }

    /// <summary>Arguments that follow those of every node.</summary>
    public IReadOnlyList<string> Args { get; init; } = [];

    /// <summary>Environment variables that override those of every node.</summary>
    public IReadOnlyDictionary<string, string> Env { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);
}
