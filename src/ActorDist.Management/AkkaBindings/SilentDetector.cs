namespace ActorDist.Management.AkkaBindings;

/// <summary>The failure detector of a silent member at one moment.</summary>
/// <param name="LastHeartbeat">In milliseconds on the detector's clock.</param>
/// <param name="SilentMs">The time since then.</param>
/// <param name="PhiAfter">Phi after a silence of so many milliseconds.</param>
internal sealed record SilentDetector(long LastHeartbeat, long SilentMs, Func<long, double> PhiAfter);
