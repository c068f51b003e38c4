using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>Moves idempotency records out of their registers into receipts, before the registers run out of space.</summary>
internal sealed class IdempotencyArchiver : ReceiveActor
{
    public const string Name = "receipts";

    private readonly HashSet<RegisterKey> _underWay = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();

    /// <summary>Created through <see cref="Props"/>.</summary>
    public IdempotencyArchiver(IdempotencyStore keyStore, ReplicaEngine engine, EngineOptions options)
    {
        Receive<Offer>(offer =>
        {
            if (_underWay.Add(offer.Key))
                _ = MoveAsync(offer, keyStore, engine, options).PipeTo(Self, Self, _ => new Moved(offer.Key), e => new Moved(offer.Key, e));
        });
        Receive<Moved>(moved =>
        {
            _underWay.Remove(moved.Key);
            if (moved.Failure is { } failure)
                _log.Warning(failure,
                    "The idempotency records of {Register} were not written. The next change of the register retries them", moved.Key);
        });
    }

    /// <summary>The actor's props.</summary>
    public static Props Props(IdempotencyStore keyStore, ReplicaEngine engine, EngineOptions options) =>
        Akka.Actor.Props.Create(() => new IdempotencyArchiver(keyStore, engine, options));

    /// <summary>Writes the receipts, and starts to remove their records from the register.</summary>
    /// <returns>Whether any receipt was written.</returns>
    public static async Task<bool> MoveAsync(Offer offer, IdempotencyStore keyStore, ReplicaEngine replica, EngineOptions options)
    {
        if (await keyStore.WriteAsync(offer.Operations) is not { Length: > 0 } receipted)
            return false;
        var deadline = (long)options.Settings.OperationTimeout.TotalMilliseconds;
        await replica.CallAsync((engine, now) => engine.Replica!.Submit(
            now,
            new RegisterRequest(offer.Key, RequestPurpose.Release, Command: null, now + deadline, Tag: null)
            {
                Archived = receipted,
            },
            engine.Outbox));
        return true;
    }

    /// <summary>Requests receipts for a register's idempotency records.</summary>
    internal sealed record Offer(RegisterKey Key, IReadOnlyList<OperationRecord> Operations) : INoSerializationVerificationNeeded;

    private sealed record Moved(RegisterKey Key, Exception? Failure = null) : INoSerializationVerificationNeeded;
}
