using Akka.Actor;

namespace ActorDist.Cluster.Storage;

/// <summary>An ordered log of key creations and deletions in the local replicator, which avoids listing all its keys.</summary>
internal sealed class DurableKeys : IExtension
{
    /// <summary>Up to this many keys, DistributedData's periodic passes over all keys are cheap.</summary>
    public const int Few = 2500;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, bool> _isDeleted = new(StringComparer.Ordinal);
    private readonly List<(string Key, bool IsDeleted)> _news = [];
    private bool _isLoaded;
    private int _live;

    /// <summary>The number of keys, including permanent tombstones. 0 until loading completes.</summary>
    public int Count => Volatile.Read(ref _isLoaded) ? _isDeleted.Count : 0;

    /// <summary>The number of keys that are not deleted.</summary>
    public int Live => Volatile.Read(ref _isLoaded) ? Volatile.Read(ref _live) : 0;

    public static DurableKeys Get(ActorSystem system) => system.WithExtension<DurableKeys, Provider>();

    /// <summary>Records a state that was loaded or is being stored.</summary>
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

    /// <summary>Marks loading as complete.</summary>
    public void Loaded() => Volatile.Write(ref _isLoaded, true);

    /// <summary>Returns the creations and deletions from the given log index onward.</summary>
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
