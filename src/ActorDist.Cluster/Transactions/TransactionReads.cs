using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>What a transaction reads: several registers, as they stood at one moment where that is wanted.</summary>
/// <param name="registers">The registers.</param>
/// <param name="locks">Reads one register, and waits for who is about to change it.</param>
/// <param name="settlements">Lets go of registers that were held.</param>
internal sealed class TransactionReads(ConsensusClient registers, TransactionLocks locks, Settlements settlements)
{
    /// <summary>How old an answer may be to a transaction that only reads, where its level allows that.</summary>
    private const long OldestMilliseconds = 1000;

    private const int MostRemembered = 64;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Until, Dictionary<string, RegisterState> Read)> _past = new(StringComparer.Ordinal);

    /// <summary>Reads registers, each at a moment of its own; or why they could not be read.</summary>
    /// <param name="keys">The registers.</param>
    /// <param name="deadline">When to give up.</param>
    /// <param name="isPlanSeen">Of which registers what another transaction is about to write counts as there.</param>
    public async Task<TransactionSight> ReadAsync(IReadOnlyCollection<RegisterKey> keys, long deadline, Predicate<RegisterKey>? isPlanSeen = null)
    {
        var found = new Dictionary<string, RegisterState>(keys.Count, StringComparer.Ordinal);
        var isOfOneMoment = true;
        foreach (var (key, state) in keys.Zip(await locks.ReadAllAsync(keys, isPlanSeen)))
        {
            if (state is var (now, before))
            {
                found.Add(key.Text, now);
                isOfOneMoment &= before is { Locks: null or { Writer: null } } && before.Version == now.Version;
                continue;
            }

            isOfOneMoment = false;
            var (waited, error) = await locks.ReadAsync(key, deadline, isPlanSeen?.Invoke(key) ?? false);
            if (waited is null)
                return new TransactionSight(null, false, error);
            found.Add(key.Text, waited);
        }

        return new TransactionSight(found, isOfOneMoment || found.Count == 1, null);
    }

    /// <summary>
    /// Reads registers that others keep changing: each is held from its read on until all of them are, and whoever wants to change one waits for so long.
    /// </summary>
    /// <param name="keys">The registers.</param>
    /// <param name="deadline">When to give up.</param>
    public async Task<TransactionSight> ReadHeldAsync(IReadOnlyCollection<RegisterKey> keys, long deadline)
    {
        var held = await Task.WhenAll(keys.Select(key => HoldAsync(key, deadline)));

        // Those that are still held now stood as they were read when the last one was.
        var settled = await Task.WhenAll(held.Select(one => one.Reader is null ? Task.FromResult<Vote?[]>([]) : settlements.SettleAsync(one.Reader)));
        return held.FirstOrDefault(one => one.Error is not null) is { Error: { } error }
            ? new TransactionSight(null, false, error)
            : new TransactionSight(
                keys.Zip(held).ToDictionary(one => one.First.Text, one => one.Second.State!, StringComparer.Ordinal),
                Array.TrueForAll(settled, votes => votes is [{ Kind: VoteKind.Settled }]),
                null);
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
    /// <param name="deadline">When to give up.</param>
    public async Task<bool> AreUnchangedAsync(Dictionary<string, RegisterState> read, IReadOnlySet<string> without, long deadline)
    {
        RegisterKey[] loose = read.Count == 1 ? [] : [.. read.Keys.Where(key => !without.Contains(key)).Select(key => new RegisterKey(key))];
        return loose.Length == 0
            || (await ReadAsync(loose, deadline)).Read is { } again && again.All(one => one.Value.Version == read[one.Key].Version);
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

    /// <summary>Reads a register and has it vote for a transaction of its own, which changes nothing: a lock of readers.</summary>
    private async Task<(RegisterState? State, TransactionLock? Reader, string? Error)> HoldAsync(RegisterKey key, long deadline)
    {
        while (Environment.TickCount64 < deadline)
        {
            var (state, error) = await locks.ReadAsync(key, deadline);
            if (state is null)
                return (null, null, error);
            var reader = TransactionLocks.Create([new Participant(key.Text, TransactionDraft.StampOf(state), IsWritten: false)]);
            var vote = (await locks.StepAllAsync(StepKind.Lock, reader))[0];
            if (vote?.Kind == VoteKind.Voted)
                return (state, reader, null);

            // One that has not said never may vote for a late copy yet.
            if (vote?.Kind != VoteKind.Never)
                await locks.EndAsync(reader);
        }

        return (null, null, $"others changed '{key}' all the time");
    }

    private static string Together(IReadOnlyCollection<RegisterKey> keys) => string.Join('\n', keys.Select(key => key.Text));
}
