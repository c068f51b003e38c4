using Akka.Actor;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Throttles DistributedData's gossip while large states are changing. A round exchanges every differing state in full, and a changing
/// state always differs, even with deltas in flight. Skipping rounds in proportion to the changing bytes keeps the cost constant. Gossip
/// returns to its normal rate when the changes stop.
/// </summary>
internal sealed class GossipPace : IExtension
{
    /// <summary>The budget of changing state per gossip tick, in bytes.</summary>
    public const int BytesPerTick = 128 * 1024;

    /// <summary>The maximum number of ticks between rounds, which bounds the time to repair a lost delta.</summary>
    private const int MaxTicks = 20;

    /// <summary>
    /// Updates count as stopped after this many quiet ticks. Fewer would mislead, because a replicator that is busy with a round applies
    /// none.
    /// </summary>
    private const int QuietTicks = 4;

    private readonly Lock _gate = new();
    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);
    private long _bytes;
    private int _quiet;

    /// <summary>Ticks since the last round.</summary>
    public int LeftOut { get; private set; }

    public static GossipPace Get(ActorSystem system) => system.WithExtension<GossipPace, Provider>();

    /// <summary>Records a change to a state of the given size.</summary>
    public void Changed(string key, long bytes)
    {
        lock (_gate)
        {
            _quiet = 0;
            if (_bytes < MaxTicks * BytesPerTick && _changed.Add(key))
                _bytes += bytes;
        }
    }

    /// <summary>Called on each gossip tick. Returns whether to run the round.</summary>
    public bool Tick()
    {
        lock (_gate)
        {
            if (++LeftOut < MaxTicks && ++_quiet < QuietTicks && LeftOut * BytesPerTick < _bytes)
                return false;
            (LeftOut, _bytes) = (0, 0);
            _changed.Clear();
            return true;
        }
    }

    private sealed class Provider : ExtensionIdProvider<GossipPace>
    {
        public override GossipPace CreateExtension(ExtendedActorSystem system) => new();
    }
}
