using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Fairness;

/// <summary>A starving operation's request to delay new writes to some registers.</summary>
/// <param name="Id">Identifies the operation.</param>
/// <param name="Keys">Registers to add to the claim. An empty list ends the claim.</param>
internal sealed record Claim(long Id, IReadOnlyCollection<RegisterKey> Keys) : IRegistersMessage
{
    /// <summary>A claim expires unless it is renewed within this time, because its node may have crashed.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromSeconds(1);
}
