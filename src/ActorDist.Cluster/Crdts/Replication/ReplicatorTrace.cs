using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Tracing;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>Records what other nodes send to Akka's replicator. Its mailbox is the only place that sees deltas and gossip.</summary>
internal sealed class ReplicatorTrace(IActorRef? owner, ActorSystem system)
{
    private readonly SystemTraces _traces = SystemTraces.Get(system);

    /// <summary>The version vector of a state, if its type keeps one.</summary>
    public static string Describe(Akka.Cluster.Cluster cluster, string key, object state) =>
        CrdtName.OfKey(key)?.Type is ReplicatedDataType type && type.Progress((IReplicatedData)state) is { Count: > 0 } progress
            ? $"{{{string.Join(", ", progress.Select(entry => $"{cluster.NameOf(entry.Key)}:{entry.Value}").Order(StringComparer.Ordinal))}}}"
            : "";

    public void Received(Envelope envelope)
    {
        // Ignore the supervisor's mailbox. It forwards to the replicator, so each message would be recorded twice.
        if (_traces.Active is not { } traces || envelope.Sender?.Path.Address is not { HasGlobalScope: true } from
            || owner?.Path.Name.EndsWith("Supervisor", StringComparison.Ordinal) != false)
        {
            return;
        }

        var text = ReplicatorWire.KindOf(envelope.Message) switch
        {
            ReplicatorWire.Kind.Write => "write",
            ReplicatorWire.Kind.Gossip => "gossip",
            _ => "delta",
        };
        foreach (var (key, _) in ReplicatorWire.StatesIn(envelope.Message))
            traces.Received(from.ToString(), new TracedMessage(SystemTraces.CrdtSubject(key), text is "write" ? key : "", text));
    }
}
