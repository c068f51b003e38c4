using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Crdts.Merging;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using Akka.DistributedData;
using Akka.Event;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Turns Akka's sets, maps and counters into a <see cref="CorrectedState"/> as they reach the replicator, from a client, a peer or the
/// disk. An application's own keys pass unchanged. <see cref="PacedGossipMailbox"/> does this too.
/// </summary>
internal sealed class CorrectingMailbox(Settings settings, Config config)
    : MailboxType(settings, config), IProducesMessageQueue<CorrectingMailbox.CorrectingQueue>
{
    public const string DispatcherSetting = "akka.cluster.distributed-data.use-dispatcher";

    /// <summary>Selects this mailbox.</summary>
    public const string Hocon = $"""
        {DispatcherSetting} = actordist-crdt-dispatcher
        actordist-crdt-dispatcher.mailbox-type = "{TypeName}"
        """;

    private const string TypeName = "ActorDist.Cluster.Crdts.Replication.CorrectingMailbox, ActorDist.Cluster";

    /// <summary>The size limit of one delta. It is small because the deltas of all changed keys share one frame.</summary>
    private const int MaxDeltaBytes = 16 * 1024;

    /// <inheritdoc/>
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new CorrectingQueue(
        Akka.Cluster.Cluster.Get(system).SelfUniqueAddress, new ReplicatorTrace(owner, system), PruningHold.Get(system));

    /// <summary>Warns if the application has given the replicator a dispatcher with another mailbox.</summary>
    public static void WarnIfUnused(ActorSystem system)
    {
        var setting = $"{system.Settings.Config.GetString(DispatcherSetting)}.mailbox-type";
        if (!system.Settings.Config.GetString(setting, "").StartsWith(typeof(CorrectingMailbox).Namespace!, StringComparison.Ordinal))
            system.Log.Warning("A removal from an orset or a map of Akka can erase other entries. Set {0} = \"{1}\"", setting, TypeName);
    }

    /// <summary>Idempotent, because the replicator's supervisor has the same mailbox.</summary>
    public static object Correct(object message)
    {
        if (message is Update update && AkkaTypeOf(update.Key.Id) is { } type)
        {
            return new Update(update.Key, update.Consistency, Modify, update.Request);

            IReplicatedData Modify(IReplicatedData state)
            {
                var next = update.Modify(CorrectedState.Unwrap(state));
                return CorrectedState.Covers(next) ? CorrectedState.Wrap(next, type.SizeOf(next) <= MaxDeltaBytes) : next;
            }
        }

        foreach (var (key, envelope) in ReplicatorWire.StatesIn(message))
        {
            if (CorrectedState.Covers(envelope.Data) && AkkaTypeOf(key) is not null)
                ReplicatorWire.Replace(envelope, CorrectedState.Wrap(envelope.Data));
        }

        return message;
    }

    private static ReplicatedDataType? AkkaTypeOf(string key) =>
        CrdtName.OfKey(key)?.Type is ReplicatedDataType { Family: CrdtFamily.Akka } type ? type : null;

    internal sealed class CorrectingQueue(UniqueAddress self, ReplicatorTrace trace, PruningHold hold)
        : UnboundedDequeMessageQueue, IMessageQueue
    {
        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (PreviousProcess.IsSubjectOf(envelope.Message, self) || hold.Blocks(envelope.Message))
                return;

            trace.Received(envelope);
            Enqueue(receiver, new Envelope(Correct(envelope.Message), envelope.Sender));
        }
    }
}
