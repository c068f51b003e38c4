using System.Collections.Concurrent;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Creations whose answer did not come. Nova knows no client tokens, so one that is asked for again makes a second server; it is asked for again only
/// when the first would have been listed.
/// </summary>
/// <param name="patience">How long Nova may be at a creation.</param>
/// <param name="time">The clock.</param>
internal sealed class UnconfirmedCreations(TimeSpan patience, TimeProvider time)
{
    private readonly ConcurrentDictionary<(string Group, string Token), DateTimeOffset> _until = new();

    /// <summary>A creation ended unknown.</summary>
    public void Add(string group, string token)
    {
        var now = time.GetUtcNow();
        foreach (var old in _until.Where(doubt => doubt.Value < now))
            _until.TryRemove(old);
        _until[(group, token)] = now + patience;
    }

    /// <summary>How long it is still in doubt; null where it is not.</summary>
    public TimeSpan? Left(string group, string token) =>
        _until.TryGetValue((group, token), out var until) && until - time.GetUtcNow() is var left && left > TimeSpan.Zero ? left : null;
}
