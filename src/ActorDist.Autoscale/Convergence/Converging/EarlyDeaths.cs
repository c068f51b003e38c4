using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>Detects a crash loop: servers become active and fail within a minute, and so do their replacements.</summary>
internal sealed class EarlyDeaths
{
    private const long ProbationMs = 60_000;

    /// <summary>The servers on probation, with the time at which each was first seen active.</summary>
    private readonly Dictionary<string, long> _activeSince = new(StringComparer.Ordinal);

    private long _lastDeathMs;

    /// <summary>How many generations of servers have died in a row. Servers that ran side by side count once.</summary>
    public int Generations { get; private set; }

    public bool IsCrashLoop => Generations > 1;

    public void Started(CloudServer server, long nowMs) => _activeSince.TryAdd(server.Id, nowMs);

    /// <summary>Returns a server that has died early since the last listing, or null.</summary>
    /// <param name="wanted">The listed servers, without those that the group is removing.</param>
    /// <param name="nowMs">This node's time.</param>
    public CloudServer? Observe(IEnumerable<CloudServer> wanted, long nowMs)
    {
        if (_activeSince.Count == 0)
            return null;

        CloudServer? dead = null;
        var listed = wanted.ToLookup(server => server.Id, StringComparer.Ordinal);
        foreach (var (id, sinceMs) in _activeSince)
        {
            var isReplacement = Generations == 0 || sinceMs > _lastDeathMs;
            var hasSurvived = Math.Abs(nowMs - sinceMs) >= ProbationMs;
            if (listed[id].FirstOrDefault() is not { } server)
            {
                _activeSince.Remove(id);
            }
            else if (hasSurvived)
            {
                _activeSince.Remove(id);
                if (isReplacement)
                    Generations = 0;
            }
            else if (server.Status is ServerStatus.Error)
            {
                _activeSince.Remove(id);
                dead = server;
                if (isReplacement)
                    CountGeneration(nowMs);
            }
        }

        return dead;
    }

    /// <summary>The group has all its servers. That ends a crash loop only if none of them is on probation.</summary>
    public void Converged()
    {
        if (_activeSince.Count == 0)
            Generations = 0;
    }

    private void CountGeneration(long nowMs)
    {
        Generations++;
        _lastDeathMs = nowMs;
    }
}
