namespace ActorDist.Autoscale.Requests;

/// <summary>Limits the resends after a timeout. If owners are only slow, resending every request would multiply their load.</summary>
internal sealed class ResendBudget(TimeProvider time)
{
    public const int PerSecond = 100;

    private readonly Lock _gate = new();
    private long _since = time.GetTimestamp();
    private int _taken;

    public bool TryTake()
    {
        lock (_gate)
        {
            if (time.GetElapsedTime(_since) >= TimeSpan.FromSeconds(1))
            {
                _since = time.GetTimestamp();
                _taken = 0;
            }

            return ++_taken <= PerSecond;
        }
    }
}
