using System.Text.Json.Serialization;

namespace ActorDist.Harness.Applications;

/// <summary>The user's application that a cluster runs instead of ActorDist nodes.</summary>
/// <param name="Builds">The latest build of each project. The nodes take turns: n1 runs the first, n2 the second, and so on. A group's
/// build is listed once for each of its nodes.</param>
/// <param name="Arguments">Passed after those of the project's <c>actordist.json</c>.</param>
/// <param name="Variables">Environment variables, each <c>NAME=VALUE</c>.</param>
/// <param name="Roles">Each <c>NODE=ROLE,ROLE</c>. A node that is not listed keeps the application's own roles.</param>
internal sealed record AppSpec(
    IReadOnlyList<AppBuild> Builds, IReadOnlyList<string> Arguments, IReadOnlyList<string> Variables, IReadOnlyList<string> Roles)
{
    /// <summary>The folder in the cluster's home that all nodes may use, such as for a SQLite journal.</summary>
    public const string SharedFolder = "app-shared";

    /// <summary>The launch profile that the user chose, or null for each project's first.</summary>
    public string? LaunchProfile { get; init; }

    /// <summary>Whether the user has declined the rewriting of Akka.</summary>
    public bool KeepsStockAkka { get; init; }

    /// <summary>The last builds that all nodes ran before <see cref="Builds"/>, or null.</summary>
    public IReadOnlyList<AppBuild>? Previous { get; init; }

    /// <summary>The servers that each node reaches through a link of its own.</summary>
    public IReadOnlyList<AppDependency> Dependencies { get; init; } = [];

    /// <summary>Whether the application joins by its own seeds or by Cluster Bootstrap, instead of through the lab's seeds.</summary>
    public bool OwnJoin { get; init; }

    /// <summary>The number of nodes in all groups, or null without groups.</summary>
    [JsonIgnore]
    public int? GroupedNodes => Builds[0].Group is null ? null : Builds.Count;

    [JsonIgnore]
    public string Name => string.Join(", ", Builds.Select(build => build.Name).Distinct(StringComparer.Ordinal));

    public AppBuild BuildOf(int nodeNumber) => Builds[(nodeNumber - 1) % Builds.Count];

    /// <summary>False for a node that does not join the Akka cluster, such as a web front end.</summary>
    public bool IsMember(int nodeNumber) => BuildOf(nodeNumber).IsMember;

    /// <summary>False for a node that the lab's requests must skip, although it may serve HTTP.</summary>
    public bool GetsTraffic(int nodeNumber) => BuildOf(nodeNumber).Group?.GetsTraffic ?? true;
}
