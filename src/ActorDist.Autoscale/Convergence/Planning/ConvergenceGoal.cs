using System.Collections.Immutable;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>A group's desired state, as read from its register.</summary>
/// <param name="Desired">The desired number of servers. It is 0 while the group is being deleted.</param>
/// <param name="Version">Increases each time the group is marked dirty. Client tokens are derived from it.</param>
/// <param name="IsDirty">Whether the servers may differ from the desired state.</param>
internal sealed record ConvergenceGoal(int Desired, long Version, bool IsDirty)
{
    /// <summary>Whether convergence is suspended until the group is resumed.</summary>
    public bool IsPaused { get; init; }

    /// <summary>Whether the group is being deleted. All its servers are deleted first, including protected ones.</summary>
    public bool IsDeleting { get; init; }

    /// <summary>The order in which scale-in removes active servers.</summary>
    public DeletionOrder Order { get; init; }

    /// <summary>The version of the launch configuration.</summary>
    public long LaunchVersion { get; init; }

    /// <summary>The launch configuration, JSON.</summary>
    public string Launch { get; init; } = "{}";

    /// <summary>The load balancers to attach new servers to.</summary>
    public LoadBalancing Balancing { get; init; } = LoadBalancing.None;

    /// <summary>The prefix of server names.</summary>
    public string ServerName { get; init; } = "server";

    /// <summary>The servers selected for deletion. The selection is recorded before any of them is deleted.</summary>
    public ImmutableHashSet<string> Victims { get; init; } = [];

    /// <summary>The servers to remove from the group without deleting them.</summary>
    public ImmutableHashSet<string> Disowned { get; init; } = [];

    /// <summary>Servers that only a forced deletion of the group deletes.</summary>
    public ImmutableHashSet<string> Protected { get; init; } = [];

    /// <summary>The schedules of the group's policies.</summary>
    public IReadOnlyList<GroupSchedule> Schedules { get; init; } = [];

    /// <summary>The servers recorded in the register. Each is assumed to exist until the cloud confirms otherwise.</summary>
    internal IReadOnlyList<CloudServer> Servers { get; init; } = [];

    internal bool HasErrors { get; init; }

    /// <summary>Whether the group is paused because it may be another cluster's. Not even a fence may then reach the cloud.</summary>
    internal bool IsHeld { get; init; }
}
