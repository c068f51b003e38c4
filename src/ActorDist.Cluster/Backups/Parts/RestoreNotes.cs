using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>How far restores have come in this cluster, so that one that is done again goes on there.</summary>
/// <param name="consensus">Keeps each note as a receipt of a period that never passes.</param>
/// <param name="engine">Knows the cluster: the notes of another one are in its backups.</param>
internal sealed class RestoreNotes(IConsensus consensus, ReplicaEngine engine)
{
    /// <summary>The note that a backup of another cluster was restored to its end.</summary>
    public OpId Restored(string cluster, long began) => NamedOperations.Identity($"restored in {engine.Cluster} from {cluster}", $"{began}");

    /// <summary>The note that an object is being made.</summary>
    public OpId Begun(string name) => NamedOperations.Identity($"beginning of a restore in {engine.Cluster}", name);

    /// <summary>The note that an object was made whole.</summary>
    public OpId Ended(string name) => NamedOperations.Identity($"end of a restore in {engine.Cluster}", name);

    /// <summary>Whether a note was made.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public async Task<bool> HasAsync(OpId note) => !(await AskAsync(note, ReceiptStateMachine.Get())).IsEmpty;

    /// <summary>Makes a note.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task AddAsync(OpId note) => AskAsync(note, ReceiptStateMachine.Write(new Receipt(Request: 0, Version: 0, Reply: default, Period: long.MaxValue)));

    /// <summary>A note that is made twice is one.</summary>
    private async Task<ReadOnlyMemory<byte>> AskAsync(OpId note, byte[] command) => (await Majority.AskAsync(
        async () => (await consensus.ExecuteAsync(ReceiptStateMachine.KeyOf(note), command, default)).Outcome, "The restore did not finish")).Reply;
}
