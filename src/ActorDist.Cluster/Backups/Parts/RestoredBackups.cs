using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Receipts;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Which backups of other clusters were restored here to their end. Their versions do not compare with this cluster's, so a register that was deleted here
/// since could not be told from one that was never restored.
/// </summary>
/// <param name="consensus">Keeps a receipt for each, of a period that never passes.</param>
/// <param name="engine">Knows the cluster.</param>
internal sealed class RestoredBackups(IConsensus consensus, ReplicaEngine engine)
{
    /// <summary>Whether it is one of them.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public async Task<bool> HasAsync(string cluster, long began) => !(await AskAsync(cluster, began, ReceiptStateMachine.Get())).IsEmpty;

    /// <summary>Makes it one of them.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task AddAsync(string cluster, long began) =>
        AskAsync(cluster, began, ReceiptStateMachine.Write(new Receipt(Request: 0, Version: 0, Reply: default, Period: long.MaxValue)));

    private async Task<ReadOnlyMemory<byte>> AskAsync(string cluster, long began, byte[] command)
    {
        var key = ReceiptStateMachine.KeyOf(NamedOperations.Identity($"restored in {engine.Cluster} from {cluster}", $"{began}"));
        var outcome = (await consensus.ExecuteAsync(key, command, default)).Outcome;
        return outcome.Kind == OutcomeKind.Done
            ? outcome.Reply
            : throw new BackupException($"The restore did not get to its end: {outcome.Reason}. Try again when a majority of the replicas answers.");
    }
}
