using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>Transactions as C# code: typed registers, and a body that runs until it commits.</summary>
public static class TransactionalMemory
{
    private const int MaxPauseMs = 32;

    /// <summary>
    /// Limits the wait for local locks. A body may await another transaction that needs the same lock, which would otherwise deadlock.
    /// </summary>
    private static readonly TimeSpan LocalLockTimeout = TimeSpan.FromMilliseconds(500);

    private static readonly ConditionalWeakTable<ITransactions, StripedKeyLocks> KeyLocks = [];

    /// <summary>
    /// Serializer options that include fields. By default, System.Text.Json drops them, and so writes every tuple as <c>{}</c>.
    /// </summary>
    private static readonly JsonSerializerOptions WithFields = new() { IncludeFields = true };

    /// <summary>Creates a typed reference to a register, without contacting the cluster.</summary>
    /// <param name="transactions">The transaction client.</param>
    /// <param name="name">The register's name.</param>
    /// <param name="initial">The value to use while the register does not exist.</param>
    /// <param name="format">The JSON options for types other than strings and byte arrays. The default includes public fields.</param>
    public static Ref<T> Ref<T>(this ITransactions transactions, string name, T initial = default!, JsonSerializerOptions? format = null)
    {
        ArgumentNullException.ThrowIfNull(transactions);
        ArgumentException.ThrowIfNullOrEmpty(name);
        return new Ref<T>(name, initial, format ?? WithFields);
    }

    /// <summary>
    /// Runs a body and commits its writes atomically. The body runs again after a conflict. If it throws, the transaction aborts.
    /// </summary>
    /// <param name="transactions">The transaction client.</param>
    /// <param name="body">The transaction's code, which may run several times.</param>
    /// <param name="options">The idempotency key, isolation level and timeout.</param>
    /// <param name="cancellation">Aborts the transaction before its commit. A commit in progress is awaited.</param>
    /// <returns>The body's result.</returns>
    /// <exception cref="TransactException">The transaction failed, or its outcome is unknown.</exception>
    /// <exception cref="FormatException">A name is invalid, or there are too many registers.</exception>
    public static async Task<T> TransactAsync<T>(
        this ITransactions transactions,
        Func<ITransaction, Task<T>> body,
        TransactOptions? options = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(transactions);
        ArgumentNullException.ThrowIfNull(body);
        options ??= new TransactOptions();

        // A custom ITransactions implementation cannot broadcast claims, so they have no effect.
        var priority = (transactions as TransactionClient)?.Priority ?? new WritePriority();
        using var contender = new Contender(priority, [], options.Timeout);
        IReadOnlyCollection<string> contended = [];
        var isInDoubt = false;
        try
        {
            for (var pause = 1; ; pause = Math.Min(2 * pause, MaxPauseMs))
            {
                cancellation.ThrowIfCancellationRequested();

                // After a conflict, serialize this process's retries on the same registers to reduce further conflicts.
                using var localLocks = KeyLocks.GetOrCreateValue(transactions).For(contended);
                await localLocks.TryAcquireAsync(LocalLockTimeout);
                var earlier = options.Name is { } name ? await transactions.FindAsync(name) : null;
                if (earlier?.Outcome == OutcomeKind.Done)
                    return Result<T>(earlier, options.Name!);

                // If the lookup failed, the body does not run, because the transaction may already be committed.
                using var run = new RefTransaction(transactions, options.Isolation, contender);
                if (earlier is null && await RunAsync(run, body, options.Name, cancellation) is (true, var result))
                    return result;
                isInDoubt |= run.IsInDoubt;
                if (run.IsWaiting)
                {
                    localLocks.Dispose();
                    await contender.StandAsideAsync(transactions.ChangedAsync(run.Reads, cancellation));
                    contended = [];
                }
                else if (contender.IsLate)
                {
                    var mayBeCommitted = isInDoubt || earlier is not null;
                    throw TimedOut(options, mayBeCommitted, earlier?.Error ?? run.AbortReason);
                }
                else
                {
                    contended = run.Names;
                    localLocks.Dispose();
                    await Task.Delay(Random.Shared.Next(pause, 2 * pause + 1), cancellation);
                }
            }
        }
        catch (OperationCanceledException) when (isInDoubt)
        {
            throw new TransactException(OutcomeKind.Unknown, options.Name, "cancelled after an unconfirmed commit; it may have been done");
        }
    }

    /// <inheritdoc cref="TransactAsync{T}"/>
    public static Task TransactAsync(
        this ITransactions transactions,
        Func<ITransaction, Task> body,
        TransactOptions? options = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(body);
        return transactions.TransactAsync(
            async transaction =>
            {
                await body(transaction);
                return true;
            },
            options,
            cancellation);
    }

    private static async Task<(bool IsDone, T Result)> RunAsync<T>(
        RefTransaction run, Func<ITransaction, Task<T>> body, string? name, CancellationToken cancellation)
    {
        T result;
        try
        {
            result = await body(run);
        }
        catch (Exception) when (run.AbortReason is not null)
        {
            // Ignore exceptions from a run that was already aborted.
            return default;
        }

        cancellation.ThrowIfCancellationRequested();
        var memo = name is null ? default(ReadOnlyMemory<byte>?) : JsonSerializer.SerializeToUtf8Bytes(result, WithFields);
        var answer = await run.CommitAsync(name, memo);
        if (answer is null)
            return default;

        // Another copy has committed first. Its result is the one that matches the stored writes.
        if (answer.IsRepeated)
            result = Result<T>(answer, name!);
        return (true, result);
    }

    private static T Result<T>(TransactionAnswer answer, string name)
    {
        if (answer.Memo is { } memo)
            return JsonSerializer.Deserialize<T>(memo.Span, WithFields)!;
        throw new TransactException(
            OutcomeKind.Failed, name, $"the idempotency key '{name}' was used for another transaction; nothing was done");
    }

    private static TransactException TimedOut(TransactOptions options, bool mayBeCommitted, string? cause)
    {
        var detail = $"within {options.Timeout.TotalSeconds:0.#} s: {cause}";
        if (mayBeCommitted)
            return new TransactException(OutcomeKind.Unknown, options.Name, $"not confirmed {detail}");
        return new TransactException(OutcomeKind.Failed, options.Name, $"not done {detail}");
    }
}
