using Akka.Actor;

namespace PlainAkka;

// A client gets Found or Unknown. To replace the values, it passes their clock to its next Put.
public sealed record Get(string Key);
public sealed record Put(string Key, string Value, VectorClock Seen);
public sealed record Found(IReadOnlyList<string> Values, VectorClock Clock);

// A QuorumRequest gets the replica's Siblings.
public sealed record Load(string Key);
public sealed record Store(string Key, Siblings Siblings);

/// <summary>One node's copy of the quorum store, in memory. It starts a child for each client request.</summary>
public sealed class Replica : ReceiveActor
{
    private readonly Dictionary<string, Siblings> _data = [];

    public Replica(string node, ActorPath[] replicas)
    {
        // A restarted replica has forgotten its counters, so it must count under a new name.
        var name = $"{node}-{Random.Shared.Next():x8}";

        Receive<Get>(get => Context.ActorOf(QuorumRequest.Props(new Load(get.Key), replicas, Sender)));
        Receive<Put>(put =>
        {
            _data[put.Key] = Read(put.Key).Add(put.Value, name, put.Seen);
            Context.ActorOf(QuorumRequest.Props(new Store(put.Key, _data[put.Key]), replicas, Sender));
        });

        Receive<Load>(load => Sender.Tell(Read(load.Key)));
        Receive<Store>(store =>
        {
            _data[store.Key] = Read(store.Key).Merge(store.Siblings);
            Sender.Tell(_data[store.Key]);
        });
    }

    public static Props Props(string node, ActorPath[] replicas) => Akka.Actor.Props.Create(() => new Replica(node, replicas));

    private Siblings Read(string key) => _data.GetValueOrDefault(key, Siblings.None);
}
