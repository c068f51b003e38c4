namespace ActorDist.Cluster.Recipes;

/// <summary>One member's place in a double barrier, shared by the calls that wait for it on this node.</summary>
internal sealed class WaitingPlace
{
    private int _waiting;

    public void BeginWait() => Interlocked.Increment(ref _waiting);

    /// <summary>Returns true for the last waiting call, which must then remove the member from the barrier.</summary>
    public bool EndWait() => Interlocked.Decrement(ref _waiting) == 0;
}
