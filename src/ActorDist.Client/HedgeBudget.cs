namespace ActorDist.Client;

/// <summary>Limits hedges to one in twenty calls, as in gRPC, so that they cannot feed an overload. Thread-safe.</summary>
internal sealed class HedgeBudget
{
    public const int CallsPerHedge = 20;

    /// <summary>When a node falls silent, every call that waits for it needs a hedge at once.</summary>
    public const int Burst = 1000;

    private readonly Lock _lock = new();
    private int _credit = Burst * CallsPerHedge;

    public void CountCall()
    {
        lock (_lock)
            _credit = Math.Min(_credit + 1, Burst * CallsPerHedge);
    }

    public bool TryTake()
    {
        lock (_lock)
        {
            if (_credit < CallsPerHedge)
                return false;

            _credit -= CallsPerHedge;
            return true;
        }
    }
}
