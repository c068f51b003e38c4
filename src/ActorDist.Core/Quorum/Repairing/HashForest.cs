using System.Diagnostics.CodeAnalysis;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Quorum.Repairing;

/// <summary>
/// One hash tree per peer, over the stored keys for which that peer is a primary. The trees are in memory and are rebuilt from disk at each
/// start and ring change, so they also detect lost keys. Node-wide dotted clocks (Gonçalves et al., "DottedDB", SRDS 2017) would not,
/// because they track only which writes a replica has seen. During a rebuild, changes to keys not yet scanned are left to the scan.
/// </summary>
internal sealed class HashForest
{
    private readonly QuorumReplicaOptions _options;
    private readonly Dictionary<ReplicaId, HashTree> _trees = [];
    private Placement _placement = Placement.None;
    private QuorumKey? _cursor;

    public HashForest(QuorumReplicaOptions options)
    {
        if (options.TreeBits is < 2 or > 20 || options.TreeBits % 2 != 0)
            throw new ArgumentOutOfRangeException(nameof(options), options.TreeBits, "TreeBits must be an even number from 2 to 20");
        _options = options;
    }

    /// <summary>Whether every object is counted.</summary>
    public bool IsBuilt { get; private set; }

    /// <summary>Resets the per-peer hash trees. Use <see cref="Count"/> to rebuild them.</summary>
    public void Reset(Placement placement)
    {
        _placement = placement;
        _trees.Clear();
        foreach (var member in placement.Members.Where(member => member.Id != _options.Self && placement.Contains(_options.Self)))
            _trees.Add(member.Id, new HashTree(_options.TreeBits));
        (_cursor, IsBuilt) = (null, false);
    }

    public bool TryGet(ReplicaId peer, [NotNullWhen(true)] out HashTree? tree) =>
        _trees.TryGetValue(peer, out tree);

    /// <summary>
    /// Whether a stored key is in this replica's tree for a peer. That includes an extra copy, which a request with a larger n left here.
    /// The peer's tree lacks it, so every exchange compares that key.
    /// </summary>
    public bool Includes(QuorumKey key, ReplicaId peer) => _placement.IsPrimary(key, peer, _options.Buckets.Of(key).N);

    /// <summary>Whether both this replica and a peer are primaries of a key.</summary>
    public bool IsShared(QuorumKey key, ReplicaId peer)
    {
        var n = _options.Buckets.Of(key).N;
        return _placement.IsPrimary(key, _options.Self, n) && _placement.IsPrimary(key, peer, n);
    }

    /// <summary>Updates the trees for a key's changed digest. Null means that the key is absent.</summary>
    public void Changed(QuorumKey key, ulong? before, ulong? after)
    {
        if (IsBuilt || _cursor is { } cursor && key <= cursor)
            Apply(key, before, after);
    }

    /// <summary>Adds a key found by the rebuild scan.</summary>
    public void Count(QuorumKey key, ulong digest)
    {
        Apply(key, before: null, digest);
        _cursor = key;
    }

    /// <summary>Marks the rebuild as complete.</summary>
    public void Complete() => IsBuilt = true;

    private void Apply(QuorumKey key, ulong? before, ulong? after)
    {
        var n = _options.Buckets.Of(key).N;
        foreach (var (peer, tree) in _trees)
        {
            if (_placement.IsPrimary(key, peer, n))
                tree.Changed(key, before, after);
        }
    }
}
