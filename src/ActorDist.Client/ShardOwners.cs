using System.Globalization;

namespace ActorDist.Client;

/// <summary>Learns from replies which node owns each request shard. Any node serves any request, so this only saves a hop.</summary>
/// <param name="nodes">The only addresses that it chooses. A reply cannot add one.</param>
internal sealed class ShardOwners(IReadOnlyList<Uri> nodes)
{
    /// <summary>The shard count, the owner's name and the answering node's name, as in <c>50 n2 n1</c>.</summary>
    public const string Header = "Shard-Hint";

    private const long AvoidMs = 30_000, MaxAvoidMs = 600_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<int, string> _owners = [];
    private readonly Dictionary<Uri, string> _names = [];
    private readonly Dictionary<Uri, (long UntilMs, long ForMs)> _avoided = [];
    private int _shards;

    /// <summary>Returns the owner's address, or else one that has not told its name and may be the owner, or null.</summary>
    public Uri? Choose(string requestId, long nowMs)
    {
        lock (_lock)
        {
            if (_shards == 0 || !_owners.TryGetValue(RequestShard.Of(requestId, _shards), out var owner))
                return null;
            var usable = nodes.Where(node => _avoided.GetValueOrDefault(node).UntilMs <= nowMs).ToList();
            return usable.Find(node => string.Equals(_names.GetValueOrDefault(node), owner, StringComparison.Ordinal))
                ?? usable.Find(node => !_names.ContainsKey(node));
        }
    }

    /// <summary>Records an attempt. A node that gave no hint is down, overloaded or an older release, and is avoided for a while.</summary>
    public void Learn(Uri node, string requestId, string? hint, long nowMs, TimeSpan? retryAfter = null)
    {
        lock (_lock)
        {
            if (hint?.Split(' ') is [var count, var owner, var name, ..]
                && int.TryParse(count, CultureInfo.InvariantCulture, out var shards) && shards > 0)
            {
                (_shards, _names[node], _owners[RequestShard.Of(requestId, shards)]) = (shards, name, owner);
                _avoided.Remove(node);
            }
            else if (retryAfter is { } wait)
            {
                _avoided[node] = (nowMs + (long)wait.TotalMilliseconds, ForMs: 0);
            }
            else
            {
                // Trying a silent address costs a whole timeout, so back off. Concurrent attempts count as one failure.
                var last = _avoided.GetValueOrDefault(node);
                var pause = Math.Clamp(last.UntilMs > nowMs ? last.ForMs : last.ForMs * 2, AvoidMs, MaxAvoidMs);
                _avoided[node] = (nowMs + pause, pause);
            }
        }
    }

    /// <summary>Stops avoiding a node whose reply lacked a hint only because the request was invalid.</summary>
    public void Restore(Uri node)
    {
        lock (_lock)
            _avoided.Remove(node);
    }
}
