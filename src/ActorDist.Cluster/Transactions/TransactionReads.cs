using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>Reads a transaction's registers, and checks that they form a consistent snapshot if required.</summary>
internal sealed class TransactionReads(ConsensusClient registers, TransactionLocks locks)
{
    /// <summary>The maximum age of a cached snapshot, for read-only transactions whose isolation level allows stale reads.</summary>
    private const long OldestMilliseconds = 1000;

    private const int MostRemembered = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Until, Dictionary<string, RegisterState> Read)> _past = new(StringComparer.Ordinal);

    /// <summary>Reads registers independently, and reports whether they are known to form a snapshot.</summary>
    /// <param name="keys">The registers.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="isPlanSeen">Selects the registers for which uncommitted writes are visible.</param>
    public async Task<TransactionReadResult> ReadAsync(IReadOnlyCollection<RegisterKey> keys, Contender contender, Predicate<RegisterKey>? isPlanSeen = null)
    {
        var found = new Dictionary<string, RegisterState>(keys.Count, StringComparer.Ordinal);
        var isOfOneMoment = true;
        foreach (var (key, state) in keys.Zip(await locks.ReadAllAsync(keys, isPlanSeen)))
        {
            if (state is var (now, before))
            {
                found.Add(key.Text, now);
                isOfOneMoment &= before is { Locks: null or { Writer: null } } && IsSame(before, now);
                continue;
            }

            isOfOneMoment = false;
            var (waited, error) = await locks.ReadAsync(key, contender, isPlanSeen?.Invoke(key) ?? false);
            if (waited is null)
                return new TransactionReadResult(null, false, error);
            found.Add(key.Text, waited);
        }

        return new TransactionReadResult(found, isOfOneMoment || found.Count == 1, null);
    }

    /// <summary>
    /// Returns the locally known states, or null if one is unknown or write-locked. Use them only if a vote will validate them.
    /// </summary>
    public async Task<Dictionary<string, RegisterState>?> KnownAsync(IReadOnlyCollection<RegisterKey> keys)
    {
        if (await registers.KnownAsync(keys) is not { } known || Array.Exists(known, state => state.IsEmpty))
            return null;
        var read = keys.Zip(known).ToDictionary(one => one.First.Text, one => RegisterState.Decode(one.Second), StringComparer.Ordinal);
        return read.Values.Any(state => state.Locks?.Writer is not null) ? null : read;
    }

    /// <summary>Reads the registers again. If none has changed, they formed a snapshot at an instant between the two reads.</summary>
    /// <param name="read">The result of the first read.</param>
    /// <param name="without">The registers to skip.</param>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    public async Task<bool> AreUnchangedAsync(Dictionary<string, RegisterState> read, IReadOnlySet<string> without, Contender contender)
    {
        RegisterKey[] loose = read.Count == 1 ? [] : [.. read.Keys.Where(key => !without.Contains(key)).Select(key => new RegisterKey(key))];
        return loose.Length == 0
            || (await ReadAsync(loose, contender)).Read is { } again && again.All(one => IsSame(read[one.Key], one.Value));
    }

    /// <summary>Returns a recent cached snapshot of exactly these registers, or null.</summary>
    public Dictionary<string, RegisterState>? Past(IReadOnlyCollection<RegisterKey> keys)
    {
        lock (_lock)
            return _past.TryGetValue(Together(keys), out var past) && Environment.TickCount64 < past.Until ? past.Read : null;
    }

    /// <summary>Caches a snapshot, unless it is large.</summary>
    public void Remember(IReadOnlyCollection<RegisterKey> keys, Dictionary<string, RegisterState> read)
    {
        if (read.Values.Sum(state => state.Content.Length) > RegisterState.MaxContentBytes)
            return;
        lock (_lock)
        {
            var now = Environment.TickCount64;
            if (_past.Count >= MostRemembered)
            {
                foreach (var key in _past.Where(past => past.Value.Until <= now).Select(past => past.Key).ToArray())
                    _past.Remove(key);
            }

            if (_past.Count < MostRemembered)
                _past[Together(keys)] = (now + OldestMilliseconds, read);
        }
    }

    /// <summary>
    /// Invalidates the snapshots that contain these keys, so that a local client never reads values older than it has written or seen.
    /// </summary>
    public void Forget(IEnumerable<string> keys)
    {
        lock (_lock)
        {
            foreach (var stale in _past.Where(past => keys.Any(past.Value.Read.ContainsKey)).Select(past => past.Key).ToArray())
                _past.Remove(stale);
        }
    }

    /// <summary>
    /// Whether two states have the same version and existence. The version is not enough: an absent register reports the version floor,
    /// which can equal the version of a later write.
    /// </summary>
    private static bool IsSame(RegisterState before, RegisterState now) => before.Version == now.Version && before.Exists == now.Exists;

    private static string Together(IReadOnlyCollection<RegisterKey> keys) => string.Join('\n', keys.Select(key => key.Text));
}
