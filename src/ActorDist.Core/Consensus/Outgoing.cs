using ActorDist.Core.Consensus.Accepting;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus;

/// <summary>
/// Holds a replica's output until the commit that it depends on is durable. Messages to the replica itself are queued and handled within
/// the same step.
/// </summary>
internal sealed class Outgoing(ReplicaOptions options, IAcceptorStore store)
{
    private readonly HeldOutputs<Held> _held = new();
    private readonly Queue<Envelope> _toSelf = new();
    private long _metaCommit;

    /// <summary>The outbox of the current step.</summary>
    public Outbox Box { get; set; } = new();

    /// <summary>
    /// Saves the metadata and holds replies to other replicas until it is durable. Otherwise a crash could undo the configuration, floor or
    /// copy progress that a reply relied on.
    /// </summary>
    public void SaveMeta(ReplicaMeta meta) => _metaCommit = store.SaveMeta(meta);

    /// <summary>Sends without waiting for the disk.</summary>
    public void Send(ReplicaId to, Message message, bool mayWait = false) => Send(EnvelopeFor(to, message) with { MayWait = mayWait });

    /// <summary>Replies to another replica once the reply's commit and the metadata are durable.</summary>
    public void Reply(ReplicaId to, in AcceptorReply reply)
    {
        var after = Math.Max(reply.After, _metaCommit);
        var envelope = EnvelopeFor(to, reply.Message);
        if (after <= store.DurableCommit)
            Send(envelope);
        else
            _held.Add(after, new Held(envelope, default));
    }

    /// <summary>Replies to another replica once the metadata is durable.</summary>
    public void Reply(ReplicaId to, Message message) => Reply(to, new AcceptorReply(message, 0));

    /// <summary>Completes a request once the given commit is durable.</summary>
    public void Complete(in Completion completion, long after)
    {
        if (after <= store.DurableCommit)
            Box.Completions.Add(completion);
        else
            _held.Add(after, new Held(default, completion));
    }

    /// <summary>Releases the output that was waiting for this commit.</summary>
    public void Release(long commit) => _held.Release(commit, Emit);

    /// <summary>Drops held messages, which a replica that is added again may still have from its earlier membership.</summary>
    public void ForgetHeldMessages() => _held.Forget(held => held.Completion.Request is null);

    /// <summary>The next message to this replica itself.</summary>
    public bool TryTakeOwn(out Envelope envelope) => _toSelf.TryDequeue(out envelope);

    private Envelope EnvelopeFor(ReplicaId to, Message message) =>
        new(options.Self, to, options.Cluster, store.Meta.Configuration.Epoch, message);

    private void Emit(Held held)
    {
        if (held.Completion.Request is null)
            Send(held.Envelope);
        else
            Box.Completions.Add(held.Completion);
    }

    private void Send(Envelope envelope)
    {
        if (envelope.To == options.Self)
            _toSelf.Enqueue(envelope);
        else
            Box.Messages.Add(envelope);
    }

    private readonly record struct Held(Envelope Envelope, Completion Completion);
}
