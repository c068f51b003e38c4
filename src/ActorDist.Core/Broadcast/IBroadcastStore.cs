using System.Collections.Immutable;

namespace ActorDist.Core.Broadcast;

/// <summary>
/// The durable log. Changes become durable in order, in group commits. A crash loses only a suffix of uncommitted changes.
/// </summary>
internal interface IBroadcastStore
{
    /// <summary>The number of the last durable commit.</summary>
    long DurableCommit { get; }

    /// <summary>Puts a delivered operation at the end of the log.</summary>
    /// <returns>The commit with which it will be durable.</returns>
    long Append(Operation operation);

    /// <summary>Atomically stores a checkpoint and replaces the log.</summary>
    /// <returns>The commit with which it will be durable.</returns>
    long Replace(BroadcastCheckpoint checkpoint, ImmutableArray<Operation> log);
}
