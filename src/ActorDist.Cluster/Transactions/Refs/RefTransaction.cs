using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>
/// One run of a transaction body. Each read revalidates the earlier ones, so the body sees a consistent snapshot. All writes are sent in
/// one commit. The contender is shared by all runs.
/// </summary>
internal sealed class RefTransaction(ITransactions transactions, Isolation isolation, Contender contender) : ITransaction, IDisposable
{
    private readonly SortedDictionary<string, RefCell> _cells = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _readGate = new(1, 1);
    private bool _hasBodyReturned;

    /// <summary>The reason that this run was aborted and must be repeated, or null.</summary>
    public string? AbortReason { get; private set; }

    /// <summary>Whether its commit ended as unknown.</summary>
    public bool IsInDoubt { get; private set; }

    /// <summary>Whether the body waits until something that it read has changed.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>The registers that the body has accessed.</summary>
    public IReadOnlyCollection<string> Names => _cells.Keys;

    /// <summary>The read set, with versions.</summary>
    public IReadOnlyList<TransactionRead> Reads =>
    [
        .. _cells.Where(cell => cell.Value.Version is not null)
            .Select(cell => new TransactionRead(cell.Key, cell.Value.Version!.Value) { IsHeld = cell.Value.IsEnsured }),
    ];

    /// <inheritdoc/>
    public async Task<T> GetAsync<T>(Ref<T> source) => source.Read((await LoadAsync(source.Name)).Content);

    /// <inheritdoc/>
    public void Set<T>(Ref<T> target, T value) => Cell(target.Name).Write(target.Write(value));

    /// <inheritdoc/>
    public async Task<T> AlterAsync<T>(Ref<T> target, Func<T, T> change)
    {
        var value = change(await GetAsync(target));
        Set(target, value);
        return value;
    }

    /// <inheritdoc/>
    public async Task<T> EnsureAsync<T>(Ref<T> source)
    {
        var value = await GetAsync(source);
        Cell(source.Name).IsEnsured = true;
        return value;
    }

    /// <inheritdoc/>
    public void Commute<T>(Ref<T> target, Func<T, T> change) =>
        Cell(target.Name).Commute(content => target.Write(change(target.Read(content))));

    /// <inheritdoc/>
    public Task RetryAsync()
    {
        if (!_cells.Values.Any(cell => cell.Version is not null))
            throw new InvalidOperationException("The transaction has read nothing, so it would wait for ever: read before RetryAsync.");
        IsWaiting = true;
        return Task.FromException(Abort("it waits for a change"));
    }

    /// <summary>Commits the buffered writes. Returns null if the body must run again.</summary>
    /// <param name="name">The idempotency key, or null.</param>
    /// <param name="result">The body's serialized result, to store with the key.</param>
    public async Task<TransactionAnswer?> CommitAsync(string? name, ReadOnlyMemory<byte>? result)
    {
        _hasBodyReturned = true;
        var commuted = _cells.Where(cell => cell.Value.IsCommuted).ToArray();
        while (AbortReason is null)
        {
            // Commutative updates use the latest values, independently of the body's snapshot.
            IReadOnlyList<TransactionResponse>? newest = [];
            if (commuted.Length > 0)
                newest = await ReadAsync(new TransactionRequest([], [.. commuted.Select(cell => Get(cell.Key))], []));
            if (newest is null)
                break;
            TransactionOperation[] writes =
            [
                .. _cells.Where(cell => cell.Value.IsWritten).Select(cell => Put(cell.Key, cell.Value.Content!.Value)),
                .. commuted.Zip(newest, (cell, found) => Put(cell.Key, cell.Value.Commuted(found.Found))),
            ];
            if (writes.Length == 0 && name is null)
                return new TransactionAnswer(OutcomeKind.Done, Succeeded: true, []);
            var answer = await ExecuteAsync(new TransactionRequest([], writes, [])
            {
                Name = name,
                Memo = result,
                Isolation = isolation,
                Reads = [.. Reads, .. newest.Select(found => new TransactionRead(found.Key, found.Version) { IsHeld = true })],
            });
            if (answer.Outcome == OutcomeKind.Done)
                return answer;

            // If a commuted register has changed, only its functions need to run again.
            if (answer.Refusal == TransactionRefusal.Changed && !contender.IsLate && Includes(newest, answer.ChangedKey))
                continue;

            // An unknown outcome can be retried only with an idempotency key, which lets the retry find its record.
            var isRejectedForGood = answer.Refusal is not (TransactionRefusal.None or TransactionRefusal.Changed);
            var isUnknown = answer.Outcome == OutcomeKind.Unknown;
            if (isRejectedForGood || (isUnknown && name is null))
                throw new TransactException(answer.Outcome, name, answer.Error!);
            AbortReason = answer.Error;
            IsInDoubt = isUnknown;
        }

        return null;
    }

    /// <inheritdoc/>
    public void Dispose() => _readGate.Dispose();

    private async Task<RefCell> LoadAsync(string name)
    {
        // The body may read concurrently. Serialize the reads, so that each validates all earlier ones.
        await _readGate.WaitAsync();
        try
        {
            var cell = Cell(name);
            if (!cell.IsKnown)
            {
                var found = await ReadAsync(new TransactionRequest([], [Get(name)], []) { Isolation = isolation, Reads = Reads });
                if (found is not [var response])
                    throw Abort(AbortReason!);
                cell.Read(response);
            }

            return cell;
        }
        finally
        {
            _readGate.Release();
        }
    }

    private async Task<IReadOnlyList<TransactionResponse>?> ReadAsync(TransactionRequest request)
    {
        var answer = await ExecuteAsync(request);
        if (answer.Outcome == OutcomeKind.Done)
            return answer.Responses;
        AbortReason = answer.Error;
        return null;
    }

    private async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
        var answer = await transactions.ExecuteAsync(request with { IsRetry = contender.HasLost });
        if (answer.Refusal == TransactionRefusal.Changed)
            contender.Lost(TransactionKeys.Of(request).All);
        return answer;
    }

    private RefCell Cell(string name)
    {
        if (_hasBodyReturned)
            throw new InvalidOperationException("The transaction is over: its body has returned. Await everything that it begins.");
        if (!_cells.TryGetValue(name, out var cell))
            _cells.Add(name, cell = new RefCell());
        return cell;
    }

    private RunAgainException Abort(string reason)
    {
        AbortReason = reason;
        return new RunAgainException(reason);
    }

    private static bool Includes(IReadOnlyList<TransactionResponse> responses, string? key) =>
        responses.Any(response => string.Equals(response.Key, key, StringComparison.Ordinal));

    private static TransactionOperation Get(string name) => new(TransactionOperationKind.Get, name);

    private static TransactionOperation Put(string name, ReadOnlyMemory<byte> content) => new(TransactionOperationKind.Put, name, content);

    /// <summary>Unwinds a body that must run again. The run is discarded even if the body catches it.</summary>
    private sealed class RunAgainException(string reason)
        : Exception($"The transaction will be retried: {reason}. Do not catch this exception.");
}
