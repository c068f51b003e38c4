namespace ActorDist.Verification.Graphs;

/// <summary>A step budget that the parts of one search share.</summary>
internal sealed class StepCounter(long steps)
{
    private long _left = steps;

    public bool IsSpent => _left < 0;

    public void Spend(long count) => _left -= count;
}
