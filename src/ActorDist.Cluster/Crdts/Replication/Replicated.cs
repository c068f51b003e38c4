using System.Collections.Immutable;
using ActorDist.Cluster.Crdts.Merging;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Maps;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Adapts a state-based CRDT from <see cref="Core.Crdts"/> to Akka.DistributedData, with deltas and pruning of removed nodes. Deltas may be
/// reordered or duplicated. Immutable except for internal caches.
/// </summary>
/// <remarks>
/// To use it with any replicator, bind <see cref="CrdtSerializer"/> to <see cref="IReplicatedState"/> and call <c>Dsl.Update(key,
/// Replicated&lt;AddWinsSet&gt;.Empty, level, set => set.Change(self, (state, origin) => state.Add(origin, "milk")))</c>.
/// </remarks>
public sealed class Replicated<T> : IReplicatedState, IDeltaReplicatedData<Replicated<T>, Replicated<T>>, IReplicatedDelta,
    IRemovedNodePruning<Replicated<T>>, IEquatable<Replicated<T>>, IGrowingData
    where T : class, ICrdt<T>
{
    /// <summary>The largest delta, in bytes, that a merged state retains for incremental storage.</summary>
    private const int MaxGrowth = 16 * 1024;

    /// <summary>
    /// A merged encoding can exceed the sum of its inputs by this many bytes, because a run in one state may split a run in the other.
    /// </summary>
    private const int MergeOverhead = 64;

    private readonly ImmutableHashSet<UniqueAddress> _changedBy;
    private Replicated<T>? _madeFrom;
    private Growth? _growth;
    private byte[]? _encoded;
    private long? _maxLength;

    /// <summary>Wraps a state and the nodes that have changed it.</summary>
    public Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy)
        : this(state, changedBy, delta: null, madeFrom: null)
    {
    }

    /// <summary>Wraps a state whose encoded length is already known.</summary>
    internal Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy, int encodedLength)
        : this(state, changedBy) => _maxLength = encodedLength;

    private Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy, Replicated<T>? delta, Replicated<T>? madeFrom) =>
        (State, _changedBy, Delta, _madeFrom) = (state, changedBy, delta, madeFrom);

    /// <summary>The initial state.</summary>
    public static Replicated<T> Empty { get; } = new(T.Empty, []);

    /// <summary>The state.</summary>
    public T State { get; }

    /// <summary>The cached encoding of the state. Callers must not modify it.</summary>
    public byte[] Encoded => _encoded ??= CrdtEncoding.Encode(State);

    /// <inheritdoc/>
    public int EncodedLength => Encoded.Length;

    /// <summary>An upper bound on <see cref="EncodedLength"/> that does not require encoding a merged state.</summary>
    internal long MaxEncodedLength => _encoded?.Length ?? _maxLength ?? Encoded.Length;

    long IGrowingData.Number { get; } = Growth.NextNumber();

    /// <inheritdoc/>
    public IReadOnlyCollection<UniqueAddress> ChangedBy => _changedBy;

    /// <summary>The changes since the replicator last collected the delta, or null if there are none.</summary>
    public Replicated<T>? Delta { get; }

    // Akka declares both Delta properties as non-nullable, but expects null if nothing has changed.
    Replicated<T> IDeltaReplicatedData<Replicated<T>, Replicated<T>>.Delta => Delta!;

    IReplicatedDelta IDeltaReplicatedData.Delta => Delta!;

    IDeltaReplicatedData IReplicatedDelta.Zero => Empty;

    ImmutableHashSet<UniqueAddress> IRemovedNodePruning.ModifiedByNodes => _changedBy;

    /// <summary>Returns an updated copy.</summary>
    /// <param name="node">The node that makes the update.</param>
    /// <param name="change">Computes the delta from the current state and the node's origin.</param>
    public Replicated<T> Change(UniqueAddress node, Func<T, Origin, T> change)
    {
        ArgumentNullException.ThrowIfNull(change);
        var news = change(State, NodeOrigin.Of(node));
        var delta = new Replicated<T>(Delta is null ? news : Delta.State.Merge(news), (Delta?._changedBy ?? []).Add(node));
        return Grown(State.Merge(news), _changedBy.Add(node), new Replicated<T>(news, [node]), delta, madeFrom: this);
    }

    /// <inheritdoc/>
    public Replicated<T> Merge(Replicated<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(other._madeFrom, this))
        {
            // The replicator merges an update's result with its input. The result already includes the input, so just release that
            // reference.
            other._madeFrom = null;
            return other;
        }

        // This is the first state that the node has seen for the key.
        if (ReferenceEquals(this, Empty))
            return other.ResetDelta();

        // Gossip and deltas deliver the same updates. Keep the same instance if nothing changed, so that it is not encoded and stored
        // again.
        var merged = (State, other.State) is (ResetRemoveMap map, ResetRemoveMap theirs)
            ? (T)(object)map.MergeTotals(theirs)
            : State.Merge(other.State);
        return ReferenceEquals(merged, State) && _changedBy.IsSupersetOf(other._changedBy)
            ? ResetDelta()
            : Grown(merged, _changedBy.Union(other._changedBy), other, delta: null, madeFrom: null);
    }

    /// <inheritdoc/>
    public Replicated<T> MergeDelta(Replicated<T> delta) => Merge(delta);

    /// <inheritdoc/>
    public Replicated<T> ResetDelta() => Delta is null ? this : new Replicated<T>(State, _changedBy, delta: null, _madeFrom)
    {
        _growth = _growth,
        _encoded = _encoded,
        _maxLength = _maxLength,
    };

    Growth? IGrowingData.TakeGrowth() => Interlocked.Exchange(ref _growth, value: null);

    IReplicatedData IReplicatedData.Merge(IReplicatedData other) => Merge((Replicated<T>)other);

    IReplicatedData IDeltaReplicatedData.MergeDelta(IReplicatedDelta delta) => MergeDelta((Replicated<T>)delta);

    IReplicatedData IDeltaReplicatedData.ResetDelta() => ResetDelta();

    /// <inheritdoc/>
    public bool NeedPruningFrom(UniqueAddress removedNode) => _changedBy.Contains(removedNode);

    /// <inheritdoc/>
    public Replicated<T> Prune(UniqueAddress removedNode, UniqueAddress collapseInto)
    {
        try
        {
            return Collapse(removedNode, collapseInto);
        }
        catch (OverflowException)
        {
            return Collapse(removedNode, PruningHeir.Unused(removedNode, _changedBy));
        }
    }

    /// <inheritdoc/>
    public Replicated<T> PruningCleanup(UniqueAddress removedNode) => _changedBy.Contains(removedNode)
        ? new Replicated<T>(State.Prune(NodeOrigin.Of(removedNode), collapseInto: null), _changedBy.Remove(removedNode))
        : this;

    IReplicatedData IRemovedNodePruning.Prune(UniqueAddress removedNode, UniqueAddress collapseInto) => Prune(removedNode, collapseInto);

    IReplicatedData IRemovedNodePruning.PruningCleanup(UniqueAddress removedNode) => PruningCleanup(removedNode);

    /// <inheritdoc/>
    public bool Equals(Replicated<T>? other) =>
        other is not null && (ReferenceEquals(this, other)
            || (!State.DiffersAtSight(other.State) && _changedBy.SetEquals(other._changedBy) && Encoded.AsSpan().SequenceEqual(other.Encoded)));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Replicated<T>);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = default(HashCode);
        hash.AddBytes(Encoded);
        return hash.ToHashCode();
    }

    private Replicated<T> Collapse(UniqueAddress removed, UniqueAddress heir) =>
        new(State.Prune(NodeOrigin.Of(removed), NodeOrigin.Of(heir)), _changedBy.Remove(removed).Add(heir));

    private Replicated<T> Grown(
        T state, ImmutableHashSet<UniqueAddress> changedBy, Replicated<T> by, Replicated<T>? delta, Replicated<T>? madeFrom) => new(state, changedBy, delta, madeFrom)
        {
            _growth = by.MaxEncodedLength <= MaxGrowth ? new Growth(((IGrowingData)this).Number, by) : null,
            _maxLength = MaxEncodedLength + by.MaxEncodedLength + MergeOverhead,
        };

    /// <summary>Returns the type and the encoded size.</summary>
    public override string ToString() => $"{T.Kind}, {EncodedLength} bytes";
}
