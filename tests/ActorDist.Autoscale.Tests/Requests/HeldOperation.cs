using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>A register operation that takes effect, and is answered, when the test chooses.</summary>
internal sealed record HeldOperation(RegisterKey Key, bool IsRead, Action Apply)
{
    /// <summary>Whether both orders of the two operations have the same results.</summary>
    public bool CommutesWith(HeldOperation other) => Key != other.Key || (IsRead && other.IsRead);
}
