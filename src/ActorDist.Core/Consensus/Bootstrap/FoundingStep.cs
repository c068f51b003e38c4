using System.Collections.Immutable;

namespace ActorDist.Core.Consensus.Bootstrap;

/// <summary>A node's next bootstrap actions. Perform them in the order of the properties.</summary>
internal sealed record FoundingStep
{
    /// <summary>Nothing is left to do.</summary>
    public static FoundingStep Nothing { get; } = new();

    /// <summary>Bind this node's disk to this cluster, durably.</summary>
    public string? Bind { get; init; }

    /// <summary>Install this configuration durably.</summary>
    public Configuration? Install { get; init; }

    /// <summary>Ask these disks to bind themselves to <see cref="Cluster"/>.</summary>
    public ImmutableArray<ReplicaId> Join { get; init; } = [];

    /// <summary>The cluster that <see cref="Join"/> is about.</summary>
    public string? Cluster { get; init; }

    /// <summary>The configuration has just been decided: tell every node.</summary>
    public bool Announce { get; init; }

    /// <summary>A human-readable reason why bootstrap is blocked, or null.</summary>
    public string? Waits { get; init; }
}
