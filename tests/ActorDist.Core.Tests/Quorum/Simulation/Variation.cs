using ActorDist.Core.Quorum;

namespace ActorDist.Core.Tests.Quorum.Simulation;

/// <summary>The options of a simulated run, including at most one deliberate bug.</summary>
internal sealed record Variation(string Name)
{
    public static Variation Correct { get; } = new("correct");

    public BucketMode Mode { get; init; } = BucketMode.Siblings;

    /// <summary>Quorum sizes that replace the correct ones.</summary>
    public int? Quorum { get; init; }

    public bool Sloppy { get; init; }

    /// <summary>Gets that began before this time are not checked.</summary>
    public long JudgedFrom { get; init; }

    /// <summary>Replicas acknowledge a write before it is durable.</summary>
    public bool SkipsSync { get; init; }

    /// <summary>A replica forgets its used epochs when it restarts.</summary>
    public bool ForgetsEpochs { get; init; }

    /// <summary>A write that came over the network replaces whatever its replica holds.</summary>
    public bool ReplacesWhatIsHeld { get; init; }

    /// <summary>The set of replicas changes again and again, and those that leave are gone for good.</summary>
    public bool Moves { get; init; }

    /// <summary>The old replicas are removed as soon as every node knows the new ones.</summary>
    public bool LeavesAtOnce { get; init; }

    /// <summary>Some nodes use only the new replica set while others still use only the old one.</summary>
    public bool SkipsTheJointRing { get; init; }

    /// <summary>One replica acknowledges writes without storing them.</summary>
    public bool Lies { get; init; }

    public override string ToString() => Name;
}
