using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>Lets the engine notify the receipt keeper of registers that hold many idempotency records.</summary>
internal sealed class ArchiveCandidates
{
    /// <summary>
    /// The record count at which the keeper is notified. It is half of a register's capacity, which leaves space for new records while the
    /// receipts are written.
    /// </summary>
    private const int Many = RegisterState.MaxKeyedOperations / 2;

    private IActorRef _keeper = ActorRefs.Nobody;
    private RegisterState? _lastSeen;

    /// <summary>Sets the actor that writes the receipts.</summary>
    public void DeliverTo(IActorRef keeper) => Volatile.Write(ref _keeper, keeper);

    /// <summary>Called after a command with an idempotency key has completed on a register.</summary>
    public void Chosen(RegisterKey key, RegisterState state, long keyClock)
    {
        // All commands of a batch complete with the same state.
        if (state.Operations.Length < Many || ReferenceEquals(state, Interlocked.Exchange(ref _lastSeen, state)))
            return;

        OperationRecord[] ordinary = [.. state.Keyed.Where(record => record.Call is null)];
        var due = CallRecords.ToArchive(state.Operations.Span, keyClock);
        if (ordinary.Length >= Many)
            due = [.. due, .. ordinary];
        if (due.Length > 0)
            Offer(key, due);
    }

    /// <summary>Asks the keeper to write receipts and then remove the records from the register.</summary>
    private void Offer(RegisterKey key, IReadOnlyList<OperationRecord> operations) =>
        Volatile.Read(ref _keeper).Tell(new IdempotencyArchiver.Offer(key, operations));
}
