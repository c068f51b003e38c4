using System.Collections.Immutable;

namespace ActorDist.NodeVerification.Simulation.Plans;

/// <summary>The script of a run, generated from a seed. Any subset is also a valid plan, which allows shrinking.</summary>
/// <param name="Seed">Seeds the network and disk behaviour.</param>
/// <param name="Spares">Nodes in addition to the three initial replicas.</param>
/// <param name="Keys">Registers used.</param>
/// <param name="Clients">Each client's operations in order.</param>
/// <param name="Faults">The faults in time order.</param>
/// <param name="LossPerMille">Lost messages per thousand.</param>
/// <param name="DuplicatePerMille">Duplicated messages per thousand.</param>
/// <param name="LatePerMille">Heavily delayed messages per thousand.</param>
/// <param name="LongestDelay">Longest ordinary delay of a message, in milliseconds.</param>
/// <param name="LongestSync">Longest time a group commit takes, in milliseconds.</param>
/// <param name="SkewedClocks">Whether nodes' clocks run at different speeds.</param>
internal sealed record Plan(
    long Seed,
    int Spares,
    int Keys,
    ImmutableArray<ImmutableArray<PlannedOperation>> Clients,
    ImmutableArray<PlannedFault> Faults,
    int LossPerMille,
    int DuplicatePerMille,
    int LatePerMille,
    int LongestDelay,
    int LongestSync,
    bool SkewedClocks)
{
    /// <summary>Replicas of the first configuration.</summary>
    public const int FirstReplicas = 3;

    /// <summary>All nodes.</summary>
    public int Nodes => FirstReplicas + Spares;
}
