namespace ActorDist.Bench.Quorum.AntiEntropy;

/// <summary>A round of anti-entropy: every node exchanges with both others.</summary>
/// <param name="Keys">Keys on all three nodes.</param>
/// <param name="Differing">Of these, those that one of the nodes had missed.</param>
/// <param name="BuildSeconds">The time from that node's rejoin until its hash trees were built. Null without a restart.</param>
/// <param name="Seconds">The round's duration.</param>
/// <param name="Received">The number of objects repaired.</param>
/// <param name="BytesSent">The total sent by all nodes.</param>
/// <param name="IsComplete">Whether all six exchanges finished and found every difference.</param>
internal sealed record RoundRow(
    int Keys, int Differing, double? BuildSeconds, double Seconds, long Received, long BytesSent, bool IsComplete);
