using ActorDist.Core.Consensus.Accepting;

namespace ActorDist.Core.Consensus.Repair;

/// <summary>
/// A fixed-size summary of the ballots that a replica has accepted. Each bucket is the exclusive or of the hashes of its registers,
/// like a leaf of the quorum store's hash tree. It is built from the disk in key order, and then follows every change.
/// </summary>
internal sealed class RegisterDigest(int buckets)
{
    private readonly ulong[] _buckets = new ulong[buckets];
    private HashSet<ulong> _recent = [];
    private HashSet<ulong> _older = [];

    public IReadOnlyList<ulong> Buckets => _buckets;

    public ulong Root { get; private set; }

    public long Registers { get; private set; }

    public bool IsBuilt { get; private set; }

    /// <summary>The last key that the build has counted.</summary>
    public RegisterKey? BuiltThrough { get; private set; }

    /// <summary>A ballot identifies its state, so the state is not hashed. A register that accepted nothing has the hash 0.</summary>
    public static ulong HashOf(RegisterKey key, Ballot accepted) => HashOf(StableHash.Of(key.Text), accepted);

    public void Reset()
    {
        Array.Clear(_buckets);
        Root = 0;
        Registers = 0;
        IsBuilt = false;
        BuiltThrough = null;
        _recent = [];
        _older = [];
    }

    /// <summary>Counts the page that follows <see cref="BuiltThrough"/>.</summary>
    public void Build(RecordPage<RegisterKey, RegisterRecord> page)
    {
        BuiltThrough = page.Through;
        foreach (var (key, record) in page.Records)
            Apply(key, Ballot.None, record.Accepted);
        IsBuilt = page.Through is null;
    }

    public void Changed(RegisterKey key, Ballot before, Ballot after)
    {
        if (IsBuilt)
            _recent.Add(Apply(key, before, after));
        else if (key <= BuiltThrough)
            Apply(key, before, after);
    }

    /// <summary>
    /// Whether this replica has everything that a peer's bucket stands for. Under load, two replicas pass through the same hashes at
    /// slightly different times. Ballots only rise, so a hash that this replica had earlier is as good as its current one.
    /// </summary>
    public bool Covers(int bucket, ulong hash) =>
        hash == 0 || hash == _buckets[bucket] || _recent.Contains(hash) || _older.Contains(hash);

    /// <summary>Forgets the hashes that were replaced before the previous call.</summary>
    public void ForgetOldHashes()
    {
        _older.Clear();
        (_recent, _older) = (_older, _recent);
    }

    private static ulong HashOf(ulong key, Ballot accepted)
    {
        if (accepted == Ballot.None)
            return 0;
        var proposer = StableHash.Combine(StableHash.Combine(key, accepted.Replica.High), accepted.Replica.Low);
        return StableHash.Combine(StableHash.Combine(proposer, (ulong)accepted.Incarnation), (ulong)accepted.Counter);
    }

    /// <returns>The previous hash of the bucket.</returns>
    private ulong Apply(RegisterKey key, Ballot before, Ballot after)
    {
        var hash = StableHash.Of(key.Text);
        var change = HashOf(hash, before) ^ HashOf(hash, after);
        Root ^= change;
        if (before != Ballot.None)
            Registers--;
        if (after != Ballot.None)
            Registers++;

        var bucket = hash % (ulong)_buckets.Length;
        var previous = _buckets[bucket];
        _buckets[bucket] ^= change;
        return previous;
    }
}
