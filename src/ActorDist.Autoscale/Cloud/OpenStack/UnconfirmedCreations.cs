using System.Collections.Concurrent;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Tracks create calls with an unknown outcome. Nova has no client tokens, so a retry could create a duplicate. The retry therefore waits
/// until the first server would have appeared in listings.
/// </summary>
/// <param name="patience">How long Nova may take to process a create call.</param>
/// <param name="time">The clock.</param>
internal sealed class UnconfirmedCreations(TimeSpan patience, TimeProvider time)
{
    private readonly ConcurrentDictionary<(string Group, string Token), DateTimeOffset> _until = new();

    /// <summary>Records a create call with an unknown outcome.</summary>
    public void Add(string group, string token)
    {
        var now = time.GetUtcNow();
        foreach (var old in _until.Where(doubt => doubt.Value < now))
            _until.TryRemove(old);
        _until[(group, token)] = now + patience;
    }

    /// <summary>The time until the call may be resent, or null if it may be sent now.</summary>
    public TimeSpan? Left(string group, string token) =>
        _until.TryGetValue((group, token), out var until) && until - time.GetUtcNow() is var left && left > TimeSpan.Zero ? left : null;
}
