using System.Globalization;

namespace ActorDist.Client;

/// <summary>Learns from replies which node owns each request shard. Any node serves any request, so this only saves a hop.</summary>
/// <remarks>
/// A request to a silent address costs a whole timeout. An address is therefore chosen only if it has given its name since its last failure.
/// </remarks>
/// <param name="nodes">The only addresses that it chooses. A reply cannot add one.</param>
internal sealed class ShardOwners(IReadOnlyList<Uri> nodes)
{
    /// <summary>The shard count, the owner's name and the answering node's name, as in <c>50 n2 n1</c>.</summary>
    public const string Header = "Shard-Hint";

    /// <summary>The shortest time between two probes for an address's name.</summary>
    public static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Dictionary<int, string> _owners = [];
    private readonly Dictionary<Uri, string> _names = [];
    private long _nextProbeMs;
    private int _shards;

    /// <summary>Returns the owner's address, or null if it is not known.</summary>
    public Uri? Choose(string requestId)
    {
        lock (_lock)
        {
            return _shards > 0 && _owners.TryGetValue(RequestShard.Of(requestId, _shards), out var owner)
                ? nodes.FirstOrDefault(node => string.Equals(_names.GetValueOrDefault(node), owner, StringComparison.Ordinal))
                : null;
        }
    }

    /// <summary>Returns the addresses that the caller must now ask for their names. A cluster that gives no hints is not probed.</summary>
    public IReadOnlyList<Uri> TakeDueProbes(long nowMs)
    {
        lock (_lock)
        {
            if (_shards == 0 || nowMs < _nextProbeMs)
                return [];
            _nextProbeMs = nowMs + (long)ProbeInterval.TotalMilliseconds;
            return [.. nodes.Except(_names.Keys)];
        }
    }

    /// <summary>Records the answer to a probe.</summary>
    public void LearnName(Uri node, string name)
    {
        lock (_lock)
            _names[node] = name;
    }

    /// <summary>Records an attempt. A node that gave no hint may be down or overloaded, so it must be probed again.</summary>
    public void Learn(Uri node, string requestId, string? hint)
    {
        lock (_lock)
        {
            if (hint?.Split(' ') is [var count, var owner, var name, ..]
                && int.TryParse(count, CultureInfo.InvariantCulture, out var shards) && shards > 0)
            {
                _shards = shards;
                _names[node] = Uri.UnescapeDataString(name);
                _owners[RequestShard.Of(requestId, shards)] = Uri.UnescapeDataString(owner);
            }
            else
            {
                _names.Remove(node);
            }
        }
    }
}
