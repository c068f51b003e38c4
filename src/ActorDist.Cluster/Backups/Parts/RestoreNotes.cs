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
    /// <summary>The note that nodes which await a restore may serve.</summary>
    public OpId Opened => Named("opened");

    /// <summary>The note that no restored scaling group may change its servers.</summary>
    public OpId HoldsAllGroups => Named("holds all groups");

    /// <summary>The note that a restored scaling group must wait if it has grown since the backup.</summary>
    public OpId HoldsGrownGroups => Named("holds grown groups");

    /// <summary>The note whose number is the time of the last backup of a cluster that a full restore has begun to write.</summary>
    public OpId Latest(string cluster) => Named($"latest from {cluster}");

    /// <summary>The note that a backup of another cluster was restored to its end.</summary>
    public OpId Restored(string cluster, long began) => NamedOperations.Identity($"restored in {engine.Cluster} from {cluster}", $"{began}");

    /// <summary>The note that an object is being made.</summary>
    public OpId Begun(string name) => NamedOperations.Identity($"beginning of a restore in {engine.Cluster}", name);

    /// <summary>The note that an object was made whole.</summary>
    public OpId Ended(string name) => NamedOperations.Identity($"end of a restore in {engine.Cluster}", name);

    /// <summary>Whether a note was made.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public async Task<bool> HasAsync(OpId note) => await ReadAsync(note) is not null;

    /// <summary>Returns the note's number, or null if there is no such note.</summary>
    public async Task<long?> ReadAsync(OpId note) =>
        await AskAsync(note, ReceiptStateMachine.Get()) is { IsEmpty: false } reply ? Receipt.Decode(reply).Version : null;

    /// <summary>Makes a note.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task AddAsync(OpId note) => AskAsync(note, ReceiptStateMachine.Write(With(0)));

    /// <summary>Compares and swaps the note's number. Returns whether it has the new one.</summary>
    public async Task<bool> SwapAsync(OpId note, long? expected, long number)
    {
        await AskAsync(note, expected is { } old ? ReceiptStateMachine.Replace(With(old), With(number)) : ReceiptStateMachine.Write(With(number)));
        return await ReadAsync(note) == number;
    }

    public Task RemoveAsync(OpId note) => AskAsync(note, ReceiptStateMachine.Withdraw(With(0)));

    private static Receipt With(long number) => new(Request: 0, number, Reply: default, Period: long.MaxValue);

    private OpId Named(string name) => engine.Cluster is { } cluster
        ? NamedOperations.Identity($"restore in {cluster}", name)
        : throw new BackupException($"The node is not ready: {engine.WaitingFor}.");

    /// <summary>A note that is made twice is one.</summary>
    private async Task<ReadOnlyMemory<byte>> AskAsync(OpId note, byte[] command) => (await Majority.AskAsync(
        async () => (await consensus.ExecuteAsync(ReceiptStateMachine.KeyOf(note), command, default)).Outcome, "The state of the restore is unavailable")).Reply;
}
