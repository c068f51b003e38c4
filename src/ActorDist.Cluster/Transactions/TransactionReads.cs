using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.GivingWay;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>What a transaction reads: several registers, as they stood at one moment where that is wanted.</summary>
/// <param name="registers">The registers.</param>
/// <param name="locks">Reads one register, and waits for who is about to change it.</param>
internal sealed class TransactionReads(ConsensusClient registers, TransactionLocks locks)
{
    /// <summary>How old an answer may be to a transaction that only reads, where its level allows that.</summary>
    private const long OldestMilliseconds = 1000;

    private const int MostRemembered = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Until, Dictionary<string, RegisterState> Read)> _past = new(StringComparer.Ordinal);

    /// <summary>Reads registers, each at a moment of its own; or why they could not be read.</summary>
    /// <param name="keys">The registers.</param>
    /// <param name="contender">Who tries, and for how long.</param>
    /// <param name="isPlanSeen">Of which registers what another transaction is about to write counts as there.</param>
    public async Task<TransactionSight> ReadAsync(IReadOnlyCollection<RegisterKey> keys, Contender contender, Predicate<RegisterKey>? isPlanSeen = null)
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
                return new TransactionSight(null, false, error);
            found.Add(key.Text, waited);
        }

        return new TransactionSight(found, isOfOneMoment || found.Count == 1, null);
    }

    /// <summary>
    /// Registers as this node knows them without asking anybody; null where it does not know all, or a transaction is about to change one. Only for what is
    /// put to the vote.
    /// </summary>
    public async Task<Dictionary<string, RegisterState>?> KnownAsync(IReadOnlyCollection<RegisterKey> keys)
    {
        if (await registers.KnownAsync(keys) is not { } known || Array.Exists(known, state => state.IsEmpty))
            return null;
        var read = keys.Zip(known).ToDictionary(one => one.First.Text, one => RegisterState.Decode(one.Second), StringComparer.Ordinal);
        return read.Values.Any(state => state.Locks?.Writer is not null) ? null : read;
    }

    /// <summary>
    /// Whether what was read is still there, at a second look: then all of it stood together at the moment between the two looks.
    /// </summary>
    /// <param name="read">What was read.</param>
    /// <param name="without">Registers that need no second look.</param>
    /// <param name="contender">Who tries, and for how long.</param>
    public async Task<bool> AreUnchangedAsync(Dictionary<string, RegisterState> read, IReadOnlySet<string> without, Contender contender)
    {
        RegisterKey[] loose = read.Count == 1 ? [] : [.. read.Keys.Where(key => !without.Contains(key)).Select(key => new RegisterKey(key))];
        return loose.Length == 0
            || (await ReadAsync(loose, contender)).Read is { } again && again.All(one => IsSame(read[one.Key], one.Value));
    }

    /// <summary>These registers as they stood at one moment, not long ago; null where this node has not read them together since.</summary>
    public Dictionary<string, RegisterState>? Past(IReadOnlyCollection<RegisterKey> keys)
    {
        lock (_lock)
            return _past.TryGetValue(Together(keys), out var past) && Environment.TickCount64 < past.Until ? past.Read : null;
    }

    /// <summary>Remembers what stood at one moment, unless it is large.</summary>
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

    /// <summary>A client of this node has changed registers, or found them changed: it is not answered what was before.</summary>
    public void Forget(IEnumerable<string> keys)
    {
        lock (_lock)
        {
            foreach (var stale in _past.Where(past => keys.Any(past.Value.Read.ContainsKey)).Select(past => past.Key).ToArray())
                _past.Remove(stale);
        }
    }

    /// <summary>An absent register shows a replica's version floor, which a value written later can have as its version.</summary>
    private static bool IsSame(RegisterState before, RegisterState now) => before.Version == now.Version && before.Exists == now.Exists;

    private static string Together(IReadOnlyCollection<RegisterKey> keys) => string.Join('\n', keys.Select(key => key.Text));
}
