namespace ActorDist.Cluster.Tls;

/// <summary>Limits the logging of a repeated error to once a minute.</summary>
internal sealed class RepeatedFault(TimeProvider time)
{
    private const int MaxRemembered = 256;
    private static readonly TimeSpan Quiet = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, long> _said = new(StringComparer.Ordinal);

    /// <summary>Returns true if the error has not been logged in the last minute.</summary>
    public bool IsNews(string fault)
    {
        lock (_said)
        {
            if (_said.TryGetValue(fault, out var at) && time.GetElapsedTime(at) < Quiet)
                return false;
            // Bound the memory, because untrusted clients can cause any number of distinct errors.
            if (_said.Count >= MaxRemembered)
                _said.Clear();
            _said[fault] = time.GetTimestamp();
            return true;
        }
    }
}
