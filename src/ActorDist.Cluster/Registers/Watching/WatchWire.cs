using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>The messages of <see cref="WatchProtocol"/> as <c>watch.proto</c> describes them.</summary>
internal static class WatchWire
{
    public static Schema.Subscribe Encode(WatchProtocol.Subscribe subscribe) => new()
    {
        Keys = { subscribe.Keys.Select(key => key.Text) },
        Replica = ReplicaWire.Encode(subscribe.Replica),
    };

    public static WatchProtocol.Subscribe Decode(Schema.Subscribe schema) =>
        new([.. schema.Keys.Select(key => new RegisterKey(key))], ReplicaWire.Decode(schema.Replica));

    public static Schema.Changed Encode(WatchProtocol.Changed changed) => new()
    {
        Key = changed.Key.Text,
        Version = changed.State.Version,
        Exists = changed.State.Exists,
        Content = ReplicaWire.Share(changed.State.Content),
    };

    public static WatchProtocol.Changed Decode(Schema.Changed schema) =>
        new(new RegisterKey(schema.Key), new Snapshot(schema.Version, schema.Exists, schema.Content.Memory));
}
