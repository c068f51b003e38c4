using Akka.Actor;

namespace ActorDist.Cluster.Storage;

/// <summary>The durable keys of this node's replicator in the order in which they came and were deleted, so that nobody has to ask it for all of them.</summary>
internal sealed class DurableKeys : IExtension
{
    /// <summary>Up to so many, it costs little that DistributedData walks over all keys for whatever it does by itself.</summary>
    public const int Few = 2500;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, bool> _isDeleted = new(StringComparer.Ordinal);
    private readonly List<(string Key, bool IsDeleted)> _news = [];
    private bool _isLoaded;
    private int _live;

    /// <summary>How many there are, deleted ones too, which the replicator keeps for good; 0 until all are read from the disk.</summary>
    public int Count => Volatile.Read(ref _isLoaded) ? _isDeleted.Count : 0;

    /// <summary>The number of keys that are not deleted.</summary>
    public int Live => Volatile.Read(ref _isLoaded) ? Volatile.Read(ref _live) : 0;

    public static DurableKeys Get(ActorSystem system) => system.WithExtension<DurableKeys, Provider>();

    /// <summary>A state was read from the disk, or is on its way there.</summary>
    public void Note(DurableKeyChanged state)
    {
        lock (_gate)
        {
            var isKnown = _isDeleted.TryGetValue(state.Key, out var isDeleted);
            if (isKnown && isDeleted == state.IsDeleted)
                return;
            _live += !state.IsDeleted ? 1 : isKnown ? -1 : 0;
            _isDeleted[state.Key] = state.IsDeleted;
            _news.Add((state.Key, state.IsDeleted));
        }
    }

    /// <summary>All that are on the disk have been noted.</summary>
    public void Loaded() => Volatile.Write(ref _isLoaded, true);

    /// <summary>What has happened after so many comings and deletions.</summary>
    public IReadOnlyList<(string Key, bool IsDeleted)> After(int seen)
    {
        lock (_gate)
            return _news[seen..];
    }

    private sealed class Provider : ExtensionIdProvider<DurableKeys>
    {
        public override DurableKeys CreateExtension(ExtendedActorSystem system) => new();
    }
}
