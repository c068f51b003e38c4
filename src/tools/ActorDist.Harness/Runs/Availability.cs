namespace ActorDist.Harness.Runs;

/// <summary>Operation outcome counts for one store, phase and side of the cluster.</summary>
/// <param name="Store">The store that was asked.</param>
/// <param name="Phase">The phase, or <see cref="RunRecorder.AcrossPhases"/>.</param>
/// <param name="Side">The side.</param>
/// <param name="Ok">Answered.</param>
/// <param name="Failed">Definitely had no effect.</param>
/// <param name="Unknown">May have had an effect.</param>
internal sealed record Availability(string Store, string Phase, string Side, int Ok, int Failed, int Unknown)
{
    /// <summary>The total number of operations.</summary>
    public int Asked => Ok + Failed + Unknown;
}
