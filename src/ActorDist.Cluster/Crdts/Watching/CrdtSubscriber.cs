using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>Subscribes to one CRDT at the local replicator, and publishes each new value with the nodes that changed it.</summary>
/// <remarks>
/// The replicator sends the parts of a set one by one, and a value built from only some of them never existed. So the subscriber first
/// reads a key that does not exist. The reply arrives after all the parts that the replicator has already sent.
/// </remarks>
internal sealed class CrdtSubscriber : ReceiveActor
{
    private static readonly ReplicatorKey Barrier = new("crdt-watch-barrier");

    private readonly IActorRef _replicator;
    private readonly Akka.Cluster.Cluster _cluster;
    private readonly CrdtName _name;
    private readonly ReplicatedDataType _type;
    private readonly ChannelWriter<CrdtView> _views;
    private readonly ChangeSource _source;
    private readonly Dictionary<string, IReplicatedData> _parts = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _changedBy = new(StringComparer.Ordinal);
    private bool _awaitsBarrier;
    private JsonNode? _shown;
    private bool _hasShown;

    public CrdtSubscriber(
        IActorRef replicator, Akka.Cluster.Cluster cluster, CrdtName name, ReplicatedDataType type, ChannelWriter<CrdtView> views)
    {
        _replicator = replicator;
        _cluster = cluster;
        _name = name;
        _type = type;
        _views = views;
        _source = new ChangeSource(type);
        Receive<GetSuccess>(read => Take(read.Key, (IReplicatedData)read.Data));
        Receive<Changed>(changed => Take(changed.Key, (IReplicatedData)changed.Data));
        Receive<NotFound>(OnNotFound);
        Receive<DataDeleted>(_ => _views.TryComplete());
    }

    public static Props Props(
        IActorRef replicator, Akka.Cluster.Cluster cluster, CrdtName name, ReplicatedDataType type, ChannelWriter<CrdtView> views) =>
        Akka.Actor.Props.Create(() => new CrdtSubscriber(replicator, cluster, name, type, views)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        // Read the parts too, because the replicator's first notification may come between two of the subscriptions.
        for (var part = 0; part < _type.Parts; part++)
        {
            var key = new ReplicatorKey(_type.KeyOf(_name.Name, part));
            _replicator.Tell(new Subscribe(key, Self));
            _replicator.Tell(new Get(key, ReadLocal.Instance));
        }

        RequestBarrier();
    }

    /// <summary>Fails the watch, because a normal end means that the CRDT was deleted.</summary>
    protected override void PostStop() => _views.TryComplete(new CrdtUnansweredException($"this node has stopped watching {_name}"));

    private void Take(IKey key, IReplicatedData data)
    {
        _changedBy.UnionWith(_source.Of(_parts.GetValueOrDefault(key.Id), data).Select(_cluster.NameOf));
        _parts[key.Id] = data;
        if (!_awaitsBarrier)
            RequestBarrier();
    }

    private void RequestBarrier()
    {
        _awaitsBarrier = true;
        _replicator.Tell(new Get(Barrier, ReadLocal.Instance));
    }

    private void OnNotFound(NotFound reply)
    {
        if (!string.Equals(reply.Key.Id, Barrier.Id, StringComparison.Ordinal))
            return;
        _awaitsBarrier = false;
        if (_parts.Count > 0)
            Publish();
    }

    private void Publish()
    {
        string[] by = [.. _changedBy];
        _changedBy.Clear();
        var value = _type.Value([.. _parts.Values]);
        if (_hasShown && JsonNode.DeepEquals(_shown, value))
            return;
        _shown = value?.DeepClone();
        _hasShown = true;
        _views.TryWrite(new CrdtView(_name, value, by));
    }
}
