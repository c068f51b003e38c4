using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>Reads a transaction's registers, and checks that they form a consistent snapshot if required.</summary>
internal sealed class TransactionReads(ConsensusClient registers, TransactionLocks locks)
{
    /// <summary>The maximum age of a cached snapshot, for read-only transactions whose isolation level allows stale reads.</summary>
    private const long MaxSnapshotAgeMs = 1000;

    private const int MaxSnapshots = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long ExpiresAt, Dictionary<string, RegisterState> States)> _snapshots =
        new(StringComparer.Ordinal);

    /// <summary>Reads registers independently, and reports whether they are known to form a snapshot.</summary>
    /// <param name="keys">The registers.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="seesUncommitted">Selects the registers for which uncommitted writes are visible.</param>
    public async Task<TransactionReadResult> ReadAsync(
        IReadOnlyCollection<RegisterKey> keys, Contender contender, Predicate<RegisterKey>? seesUncommitted = null)
    {
        var states = new Dictionary<string, RegisterState>(keys.Count, StringComparer.Ordinal);
        var isSnapshot = true;
        foreach (var (key, state) in keys.Zip(await locks.ReadAllAsync(keys, seesUncommitted)))
        {
            if (state is var (now, before))
            {
                // If every register still has the state that was chosen before the first read, they all had these states at that instant.
                states.Add(key.Text, now);
                isSnapshot &= before is { Locks: null or { Writer: null } } && IsSame(before, now);
                continue;
            }

            // The register is write-locked, or the read failed.
            isSnapshot = false;
            var (waited, error) = await locks.ReadAsync(key, contender, seesUncommitted?.Invoke(key) ?? false);
            if (waited is null)
                return new TransactionReadResult(null, false, error);
            states.Add(key.Text, waited);
        }

        return new TransactionReadResult(states, isSnapshot || states.Count == 1, null);
    }

    /// <summary>
    /// Returns the locally known states, or null if one is unknown or write-locked. Use them only if a vote will validate them.
    /// </summary>
    public async Task<Dictionary<string, RegisterState>?> LocalStatesAsync(IReadOnlyCollection<RegisterKey> keys)
    {
        if (await registers.KnownAsync(keys) is not { } known || Array.Exists(known, state => state.IsEmpty))
            return null;
        var states = keys.Zip(known)
            .ToDictionary(pair => pair.First.Text, pair => RegisterState.Decode(pair.Second), StringComparer.Ordinal);
        return states.Values.Any(state => state.Locks?.Writer is not null) ? null : states;
    }

    /// <summary>Reads the registers again. If none has changed, they formed a snapshot at an instant between the two reads.</summary>
    /// <param name="first">The result of the first read.</param>
    /// <param name="except">The registers to skip.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    public async Task<bool> AreUnchangedAsync(Dictionary<string, RegisterState> first, IReadOnlySet<string> except, Contender contender)
    {
        if (first.Count == 1)
            return true;
        RegisterKey[] keys = [.. first.Keys.Where(key => !except.Contains(key)).Select(key => new RegisterKey(key))];
        if (keys.Length == 0)
            return true;

        var (second, _, _) = await ReadAsync(keys, contender);
        return second is not null && second.All(register => IsSame(first[register.Key], register.Value));
    }

    /// <summary>Returns a recent cached snapshot of exactly these registers, or null.</summary>
    public Dictionary<string, RegisterState>? CachedSnapshot(IReadOnlyCollection<RegisterKey> keys)
    {
        lock (_lock)
        {
            var isFresh = _snapshots.TryGetValue(CacheKeyOf(keys), out var snapshot) && Environment.TickCount64 < snapshot.ExpiresAt;
            return isFresh ? snapshot.States : null;
        }
    }

    /// <summary>Caches a snapshot, unless it is large.</summary>
    public void CacheSnapshot(IReadOnlyCollection<RegisterKey> keys, Dictionary<string, RegisterState> states)
    {
        if (states.Values.Sum(state => state.Content.Length) > RegisterState.MaxContentBytes)
            return;
        lock (_lock)
        {
            var now = Environment.TickCount64;
            if (_snapshots.Count >= MaxSnapshots)
            {
                var expired = _snapshots.Where(entry => entry.Value.ExpiresAt <= now).Select(entry => entry.Key).ToArray();
                foreach (var key in expired)
                    _snapshots.Remove(key);
            }

            if (_snapshots.Count < MaxSnapshots)
                _snapshots[CacheKeyOf(keys)] = (now + MaxSnapshotAgeMs, states);
        }
    }

    /// <summary>
    /// Invalidates the snapshots that contain these keys, so that a local client never reads values older than it has written or seen.
    /// </summary>
    public void InvalidateSnapshots(IEnumerable<string> keys)
    {
        lock (_lock)
        {
            var stale = _snapshots.Where(entry => keys.Any(entry.Value.States.ContainsKey)).Select(entry => entry.Key).ToArray();
            foreach (var key in stale)
                _snapshots.Remove(key);
        }
    }

    /// <summary>
    /// Whether two states have the same version and existence. The version is not enough: an absent register reports the version floor,
    /// which can equal the version of a later write.
    /// </summary>
    private static bool IsSame(RegisterState before, RegisterState now) => before.Version == now.Version && before.Exists == now.Exists;

    private static string CacheKeyOf(IReadOnlyCollection<RegisterKey> keys) => string.Join('\n', keys.Select(key => key.Text));
}
