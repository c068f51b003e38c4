using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Durable markers ("notes") of restore progress, which let a repeated restore resume.</summary>
/// <param name="consensus">Stores each note as a receipt that never expires.</param>
/// <param name="engine">Supplies the cluster ID that scopes the notes, because a backup contains its source cluster's notes.</param>
internal sealed class RestoreNotes(IConsensus consensus, ReplicaEngine engine)
{
    /// <summary>Set once the nodes that await a restore may serve clients.</summary>
    public OpId Opened => Named("opened");

    /// <summary>While set, no restored scaling group may change its servers.</summary>
    public OpId HoldsAllGroups => Named("holds all groups");

    /// <summary>Set by 0.1.1652. While set, a restored scaling group without <see cref="Matched"/> may change no server.</summary>
    public OpId HoldsDifferingGroups => Named("holds grown groups");

    /// <summary>Set by 0.1.1652 once a restored group had matched the cloud, which ended its hold.</summary>
    public OpId Matched(string group) => Named($"matched {group}");

    /// <summary>Set once another cluster was found to own a group's servers. It stays even if that cluster deletes them all.</summary>
    public OpId Lost(string group) => Named($"lost {group}");

    /// <summary>Holds the start time of the given cluster's latest backup for which a full restore has begun.</summary>
    public OpId Latest(string cluster) => Named($"latest from {cluster}");

    /// <summary>Set once another cluster's backup has been restored completely.</summary>
    public OpId Restored(string cluster, long began) => IdempotentOperations.Identity($"restored in {engine.Cluster} from {cluster}", $"{began}");

    /// <summary>Set when the restore of a CRDT begins.</summary>
    public OpId Begun(string name) => IdempotentOperations.Identity($"beginning of a restore in {engine.Cluster}", name);

    /// <summary>Set when the restore of a CRDT completes.</summary>
    public OpId Ended(string name) => IdempotentOperations.Identity($"end of a restore in {engine.Cluster}", name);

    /// <summary>Whether the note is set.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public async Task<bool> HasAsync(OpId note) => await ReadAsync(note) is not null;

    /// <summary>Whether another cluster's backup was restored, and the operator has not finished that restore.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public async Task<bool> AwaitsFinishAsync() => await HasAsync(HoldsAllGroups) || await HasAsync(HoldsDifferingGroups);

    /// <summary>Returns the note's number, or null if there is no such note.</summary>
    public async Task<long?> ReadAsync(OpId note) =>
        await AskAsync(note, KeyRecordStateMachine.Get()) is { IsEmpty: false } reply ? KeyRecord.Decode(reply).Version : null;

    /// <summary>Sets a note.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task AddAsync(OpId note) => AskAsync(note, KeyRecordStateMachine.Write(With(0)));

    /// <summary>Compares and swaps the note's number. Returns whether the note now holds the new number.</summary>
    public async Task<bool> SwapAsync(OpId note, long? expected, long number)
    {
        await AskAsync(
            note,
            expected is { } old ? KeyRecordStateMachine.Replace(With(old), With(number)) : KeyRecordStateMachine.Write(With(number)));
        return await ReadAsync(note) == number;
    }

    public Task RemoveAsync(OpId note) => AskAsync(note, KeyRecordStateMachine.Withdraw(With(0)));

    private static KeyRecord With(long number) => new(Request: 0, number, Reply: default, Period: long.MaxValue);

    private OpId Named(string name) => engine.Cluster is { } cluster
        ? IdempotentOperations.Identity($"restore in {cluster}", name)
        : throw new BackupException($"The node is not ready: {engine.WaitingFor}.");

    /// <summary>Runs a command on a note, with retries. This is safe because the commands are idempotent.</summary>
    private async Task<ReadOnlyMemory<byte>> AskAsync(OpId note, byte[] command) => (await Majority.AskAsync(
        async () => (await consensus.ExecuteAsync(KeyRecordStateMachine.KeyOf(note), command, default)).Outcome,
        "The state of the restore is unavailable")).Reply;
}
