using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers;

/// <summary>
/// The untyped interface to the replicated state machines. <see cref="IRegisters"/> and the other typed clients are built on it.
/// </summary>
public interface IConsensus
{
    /// <summary>Executes a command on a register.</summary>
    /// <param name="key">The register.</param>
    /// <param name="body">The command, encoded for the key's kind. Do not modify it afterwards.</param>
    /// <param name="options">The read mode, idempotency key and routing.</param>
    /// <returns>Done, failed or unknown, within the operation timeout.</returns>
    Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options);

    /// <summary>
    /// Lists the keys of one kind from a majority. It includes every key whose last write was acknowledged before the call. It may also
    /// include deleted keys and unacknowledged writes, so read a key to be sure.
    /// </summary>
    /// <param name="kind">The kind.</param>
    /// <param name="after">The name to continue after, in byte order. Empty for the first page.</param>
    /// <param name="limit">The maximum number of keys.</param>
    /// <exception cref="FormatException">The kind or name is invalid.</exception>
    /// <exception cref="QuorumUnavailableException">No majority answered within the operation timeout.</exception>
    Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit);

    /// <summary>Looks up the reply to a command with an idempotency key, without executing it.</summary>
    /// <param name="key">The register.</param>
    /// <param name="read">Any command of the key's kind that only reads.</param>
    /// <param name="idempotencyKey">The command's idempotency key.</param>
    /// <param name="request">The command's <see cref="OperationOptions.Request"/>.</param>
    /// <returns>Null if this request has no record. That is also the default, for implementations that keep none.</returns>
    /// <exception cref="QuorumUnavailableException">No majority answered within the operation timeout.</exception>
    Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
        Task.FromResult<byte[]?>(null);
}

/// <summary>The options of a command.</summary>
/// <param name="Read">The required consistency. Set it only for read-only commands.</param>
/// <param name="IdempotencyKey">Retries with this key, on any node, are applied once and get the same reply, even a rejection. The key is
/// kept for <c>actordist.idempotency.remember</c>. If null, the node assigns an internal ID.</param>
/// <param name="ProposeHere">Skips forwarding to the preferred proposer. Useful if the key is used only once or only by this node.</param>
public readonly record struct OperationOptions(ReadMode? Read = null, string? IdempotencyKey = null, bool ProposeHere = false)
{
    /// <summary>
    /// The bytes that identify the request, or null to use the command itself. Set it if the command varies between retries, for example by
    /// a timestamp. A different request with the same key gets <see cref="Core.Consensus.NameVerdict.Reused"/>.
    /// </summary>
    public ReadOnlyMemory<byte>? Request { get; init; }

    /// <summary>Whether more commands may follow for the same idempotency key. See <see cref="ConsensusAnswer.StepKeyPrefix"/>.</summary>
    public bool HasSteps { get; init; }
}

/// <summary>The result of a command.</summary>
/// <param name="Outcome">The command's outcome.</param>
/// <param name="Age">For a stale read, the time since the state was last confirmed as current. Null if it has not been confirmed since this
/// node started.</param>
/// <param name="LastQuorumContact">The time since a quorum last responded to this node, or null if none has since it started.</param>
public sealed record ConsensusAnswer(Outcome Outcome, TimeSpan? Age, TimeSpan? LastQuorumContact)
{
    /// <summary>
    /// For a done command with an idempotency key and <see cref="OperationOptions.HasSteps"/>: the prefix for the keys of the commands
    /// that follow. Every retry gets the same prefix.
    /// </summary>
    public string? StepKeyPrefix { get; init; }

    /// <summary>Whether a forwarded copy of the command has an unknown outcome, regardless of the local attempt's result.</summary>
    internal bool HasCopyInDoubt { get; init; }
}
