using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// The watches of operation-based CRDTs that do not exist yet. A watch must not create its CRDT, because a reader could then take names
/// and use up the limit.
/// </summary>
internal sealed class WaitingWatches
{
    private readonly Dictionary<CrdtName, List<ChannelWriter<CrdtView>>> _watches = [];

    /// <summary>Adds a watch, and shows it the empty value.</summary>
    public void Add(CrdtName name, ChannelWriter<CrdtView> views)
    {
        if (!_watches.TryGetValue(name, out var waiting))
            _watches.Add(name, waiting = []);
        waiting.Add(views);
        views.TryWrite(new CrdtView(name, ((OperationType)name.Type).EmptyValue(), []));
    }

    public void Remove(CrdtName name, ChannelWriter<CrdtView> views)
    {
        if (!_watches.TryGetValue(name, out var waiting))
            return;
        waiting.Remove(views);
        if (waiting.Count == 0)
            _watches.Remove(name);
    }

    /// <summary>Removes and returns the watches of a CRDT that has just been created.</summary>
    public IReadOnlyList<ChannelWriter<CrdtView>> Take(CrdtName name) => _watches.Remove(name, out var waiting) ? waiting : [];

    /// <summary>Fails every watch, because no CRDT will arrive on this node.</summary>
    public void EndAll()
    {
        foreach (var views in _watches.Values.SelectMany(waiting => waiting))
            views.TryComplete(new CrdtUnansweredException(OperationProtocol.NotAReplica));
        _watches.Clear();
    }
}
