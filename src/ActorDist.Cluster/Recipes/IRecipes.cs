using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>The in-process client for locks, queues and the other consensus-based recipes. Any node serves any recipe.</summary>
/// <remarks>
/// A command's outcome is done, failed (no effect) or unknown. Retry an unknown one with the same idempotency key. Acquire, release, join,
/// leave and attach can be retried without a key, because the session and name identify the caller.
/// </remarks>
public interface IRecipes
{
    /// <summary>Opens a session, which the caller must renew before its lease expires.</summary>
    /// <param name="lease">The lifetime without renewal, from 0.5 s to 24 h.</param>
    /// <param name="owner">A description for operators. May be empty.</param>
    /// <returns>The session ID if it was opened, and the outcome.</returns>
    Task<(SessionId? Session, RecipeResult Result)> OpenAsync(TimeSpan lease, string owner);

    /// <summary>Opens a session that this node renews until it is disposed.</summary>
    /// <param name="lease">How long the session's grants outlive a crash of this process.</param>
    /// <param name="owner">A description for operators. May be empty.</param>
    /// <exception cref="RecipeException">The session could not be opened.</exception>
    Task<RecipeSession> StartAsync(TimeSpan lease, string owner);

    /// <summary>Renews sessions, which may belong to different session groups.</summary>
    /// <returns>The sessions that have already ended, and the outcome.</returns>
    Task<(IReadOnlyList<SessionId> Lost, RecipeResult Result)> RenewAsync(IReadOnlyCollection<SessionId> sessions);

    /// <summary>Ends a session and releases everything that it holds.</summary>
    Task<RecipeResult> CloseAsync(SessionId session);

    /// <summary>Executes a command.</summary>
    /// <param name="kind">The recipe kind.</param>
    /// <param name="name">The recipe's name.</param>
    /// <param name="command">The command. The reply to a read contains the state.</param>
    /// <param name="idempotencyKey">Makes retries safe on any node. Optional.</param>
    /// <exception cref="FormatException">The kind, name or command is invalid.</exception>
    Task<RecipeResult> ExecuteAsync(string kind, string name, RecipeCommand command, string? idempotencyKey = null);

    /// <summary>
    /// Executes a command and waits for its grant, item or barrier, renewing its session meanwhile. If the wait times out or is cancelled,
    /// the request leaves the queue with the status <see cref="RecipeStatus.Waiting"/>.
    /// </summary>
    /// <inheritdoc cref="ExecuteAsync(string, string, RecipeCommand, string?)"/>
    /// <param name="kind">The recipe kind.</param>
    /// <param name="name">The recipe's name.</param>
    /// <param name="command">The command.</param>
    /// <param name="idempotencyKey">Makes retries safe. A take that finds no item is retried with a derived key.</param>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    Task<RecipeResult> ExecuteAsync(
        string kind, string name, RecipeCommand command, string? idempotencyKey, TimeSpan patience, CancellationToken cancellation);

    /// <summary>
    /// Acquires for a client that polls. After a timeout, the request stays queued until it is released or its session ends. If it is
    /// granted between two calls, the second call returns the grant.
    /// </summary>
    /// <param name="kind">The recipe kind: a lock, semaphore or election.</param>
    /// <param name="name">The recipe's name.</param>
    /// <param name="command">The acquire command. It cannot be re-entrant, because a repeated call continues the same request.</param>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <exception cref="FormatException">The kind, name or command is invalid.</exception>
    Task<RecipeResult> QueueAsync(string kind, string name, RecipeCommand command, TimeSpan patience, CancellationToken cancellation) =>
        throw new NotSupportedException("this IRecipes implementation does not support QueueAsync");

    /// <summary>
    /// Acquires with an idempotency key for a client that polls. The request is queued only once, and retries return its grant once it has
    /// one.
    /// </summary>
    /// <exception cref="FormatException">The kind, name or command is invalid.</exception>
    Task<RecipeResult> QueueAsync(string kind, string name, RecipeCommand command, string? idempotencyKey, TimeSpan patience, CancellationToken cancellation) =>
        QueueAsync(kind, name, command, patience, cancellation);

    /// <summary>Waits for a change.</summary>
    /// <param name="kind">A recipe kind, or <c>register</c>.</param>
    /// <param name="name">The name of the recipe or register.</param>
    /// <param name="after">The last known version, or -1 to get the current state.</param>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>The current state. Null if nothing changed in time or no quorum answered.</returns>
    /// <exception cref="FormatException">The kind or name is invalid.</exception>
    Task<RecipeChange?> WatchAsync(string kind, string name, long after, TimeSpan patience, CancellationToken cancellation);
}

/// <summary>The state of a watched register.</summary>
public sealed record RecipeChange(long Version, bool Exists, ReadOnlyMemory<byte> Content);
