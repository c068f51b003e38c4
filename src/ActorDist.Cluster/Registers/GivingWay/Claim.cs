using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.GivingWay;

/// <summary>An operation that keeps losing asks that no new change of some registers begins.</summary>
/// <param name="Id">The same for all claims of one operation.</param>
/// <param name="Keys">The registers, beside those that it has claimed before; none where it is over.</param>
internal sealed record Claim(long Id, IReadOnlyCollection<RegisterKey> Keys) : IRegistersMessage
{
    /// <summary>It lapses unless it is made again within this time: its node may be dead.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromSeconds(1);
}
