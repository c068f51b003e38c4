using Akka.Actor;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// How often DistributedData's anti-entropy runs. A round exchanges the whole of every state that differs, and one that is being changed always does, though
/// its deltas are on their way. So rounds are as much rarer as those states are larger, and cost the same at every size. Once the changes end, none is left out.
/// </summary>
internal sealed class GossipPace : IExtension
{
    /// <summary>Bytes of changing states that are exchanged at every tick.</summary>
    public const int BytesPerTick = 128 * 1024;

    /// <summary>Most ticks from one round to the next: for so long a lost delta may be missing.</summary>
    private const int MaxTicks = 20;

    /// <summary>At this tick after the last change, changes have ended. Not sooner: a replicator that is busy with a round takes none either.</summary>
    private const int QuietTicks = 4;

    private readonly Lock _gate = new();
    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);
    private long _bytes;
    private int _quiet;

    /// <summary>Ticks since the last round.</summary>
    public int LeftOut { get; private set; }

    public static GossipPace Get(ActorSystem system) => system.WithExtension<GossipPace, Provider>();

    /// <summary>A state of so many bytes has changed.</summary>
    public void Changed(string key, long bytes)
    {
        lock (_gate)
        {
            _quiet = 0;
            if (_bytes < MaxTicks * BytesPerTick && _changed.Add(key))
                _bytes += bytes;
        }
    }

    /// <summary>The replicator's interval has passed; whether a round is due.</summary>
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
