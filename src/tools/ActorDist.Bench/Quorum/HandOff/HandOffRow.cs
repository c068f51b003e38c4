using ActorDist.Bench.Registers.Memory;

namespace ActorDist.Bench.Quorum.HandOff;

/// <summary>The result of hinted handoff to a restarted node.</summary>
/// <param name="Hints">Hints that the other two kept when it was started.</param>
/// <param name="UntilFirstSeconds">From the process start to the first delivered hint.</param>
/// <param name="Seconds">From then until none was left.</param>
/// <param name="HandedOff">Hints delivered. One that changed in transit counts twice.</param>
/// <param name="BytesSent">Handoff traffic of all nodes.</param>
/// <param name="Before">The two other nodes' memory before the restart.</param>
/// <param name="Most">Each node's peak memory during the handoff.</param>
internal sealed record HandOffRow(
    long Hints,
    double UntilFirstSeconds,
    double Seconds,
    long HandedOff,
    long BytesSent,
    IReadOnlyList<MemberMemory> Before,
    IReadOnlyList<MemberMemory> Most);
