namespace ActorDist.Harness.Applications;

/// <summary>What the launcher tells its agent in an application's process.</summary>
/// <param name="Home">The cluster's folder.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Seeds">The nodes to join, each HOST:PORT. Only the process knows the name of its actor system.</param>
/// <param name="Hocon">The user's roles and settings.</param>
internal sealed record AgentSettings(string Home, string Node, IReadOnlyList<string> Seeds, string Hocon)
{
    /// <summary>The URLs among the user's arguments and variables. The agent leaves a Kestrel endpoint with one of these alone.</summary>
    public IReadOnlyList<string> ChosenUrls { get; init; } = [];

    /// <summary>All nodes that are meant to be cluster members, each HOST:PORT.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    /// <summary>Whether this node is one of them.</summary>
    public bool IsMember { get; init; } = true;

    /// <summary>Whether the application joins in its own way, instead of through <see cref="Seeds"/>.</summary>
    public bool OwnJoin { get; init; }

    public IReadOnlyList<AppDependency> Dependencies { get; init; } = [];

    /// <summary>The state in <c>/ready</c> of a node that is no member, once it has started.</summary>
    public const string NonMemberState = "non-member";

    /// <summary>The state in <c>/ready</c> of a node that waiting will not make ready.</summary>
    public const string StuckState = "stuck";

    /// <summary>The environment variable that holds these settings as JSON.</summary>
    public const string Variable = "ACTORDIST_AGENT";

    /// <summary>The environment variable from which an application without Akka.Hosting reads its overrides.</summary>
    public const string HoconVariable = "ACTORDIST_HOCON";

    /// <summary>Begins the agent's first line in the log of each start.</summary>
    public const string StartLine = "ActorDist starts";

    /// <summary>Begins the line that the agent logs when an actor system has taken its settings.</summary>
    public const string FoundLine = "ActorDist found the actor system";

    /// <summary>Begins the line that the agent logs when a dependency does not accept a connection.</summary>
    public const string UnreachableLine = "ActorDist could not connect to";

    public const string SetupAdvice =
        "No actor system has taken the launcher's settings. It must use Akka.Cluster. "
        + "With stock Akka and without Akka.Hosting, add before ActorSystem.Create: "
        + $"config = ConfigurationFactory.ParseString(Environment.GetEnvironmentVariable(\"{HoconVariable}\") ?? \"\")"
        + ".WithFallback(config);";
}
