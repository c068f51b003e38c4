using System.Collections.Immutable;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// A state-based type of <see cref="Core.Crdts"/> as data of Akka.DistributedData: with deltas, and with pruning of nodes that are no
/// longer members. Deltas may come in any order and more than once. Immutable but for what it remembers of its own encoding.
/// </summary>
/// <typeparam name="T">The type.</typeparam>
/// <remarks>
/// Usable wherever DistributedData is: <c>Dsl.Update(key, Replicated&lt;AddWinsSet&gt;.Empty, level, set => set.Change(self, (state, origin)
/// => state.Add(origin, "milk")))</c>, with <see cref="CrdtSerializer"/> bound to <see cref="IReplicatedState"/>.
/// </remarks>
public sealed class Replicated<T> : IReplicatedState, IDeltaReplicatedData<Replicated<T>, Replicated<T>>, IReplicatedDelta,
    IRemovedNodePruning<Replicated<T>>, IEquatable<Replicated<T>>, IGrowingData
    where T : class, ICrdt<T>
{
    /// <summary>What is larger is not kept beside what it was merged into.</summary>
    private const int MaxGrowth = 16 * 1024;

    /// <summary>By how much the encoding of two states together may be longer than both: a part of one may divide a part of the other.</summary>
    private const int MergeOverhead = 64;

    private readonly ImmutableHashSet<UniqueAddress> _changedBy;
    private Replicated<T>? _madeFrom;
    private Growth? _growth;
    private byte[]? _encoded;
    private long? _maxLength;

    /// <summary>A state and those who have changed it.</summary>
    public Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy)
        : this(state, changedBy, delta: null, madeFrom: null)
    {
    }

    /// <summary>A state of which it is known how long its encoding is.</summary>
    internal Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy, int encodedLength)
        : this(state, changedBy) => _maxLength = encodedLength;

    private Replicated(T state, ImmutableHashSet<UniqueAddress> changedBy, Replicated<T>? delta, Replicated<T>? madeFrom) =>
        (State, _changedBy, Delta, _madeFrom) = (state, changedBy, delta, madeFrom);

    /// <summary>The state before every change.</summary>
    public static Replicated<T> Empty { get; } = new(T.Empty, []);

    /// <summary>The state.</summary>
    public T State { get; }

    /// <summary>The binary form of the state. Nobody changes it.</summary>
    public byte[] Encoded => _encoded ??= CrdtEncoding.Encode(State);

    /// <inheritdoc/>
    public int EncodedLength => Encoded.Length;

    /// <summary>What <see cref="EncodedLength"/> is at most. To know that of a state that was merged nothing is encoded.</summary>
    internal long MaxEncodedLength => _encoded?.Length ?? _maxLength ?? Encoded.Length;

    long IGrowingData.Number { get; } = Growth.NextNumber();

    /// <inheritdoc/>
    public IReadOnlyCollection<UniqueAddress> ChangedBy => _changedBy;

    /// <summary>What was changed since the replicator last took it; null where nothing was.</summary>
    public Replicated<T>? Delta { get; }

    // Akka declares neither as it is: without a change there is none.
    Replicated<T> IDeltaReplicatedData<Replicated<T>, Replicated<T>>.Delta => Delta!;

    IReplicatedDelta IDeltaReplicatedData.Delta => Delta!;

    IDeltaReplicatedData IReplicatedDelta.Zero => Empty;

    ImmutableHashSet<UniqueAddress> IRemovedNodePruning.ModifiedByNodes => _changedBy;

    /// <summary>Changes it.</summary>
    /// <param name="node">Who does.</param>
    /// <param name="change">Gives the delta for a state and the origin that changes it.</param>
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
            // The replicator merges what a change made of this with this. What came before is let go.
            other._madeFrom = null;
            return other;
        }

        // The first change of all, or the first that is heard of.
        if (ReferenceEquals(this, Empty))
            return other.ResetDelta();

        // Gossip and deltas bring the same news twice. What stays the very same is neither encoded nor written again.
        var merged = State.Merge(other.State);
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
    public Replicated<T> Prune(UniqueAddress removedNode, UniqueAddress collapseInto) => new(
        State.Prune(NodeOrigin.Of(removedNode), NodeOrigin.Of(collapseInto)), _changedBy.Remove(removedNode).Add(collapseInto));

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

    private Replicated<T> Grown(
        T state, ImmutableHashSet<UniqueAddress> changedBy, Replicated<T> by, Replicated<T>? delta, Replicated<T>? madeFrom) => new(state, changedBy, delta, madeFrom)
        {
            _growth = by.MaxEncodedLength <= MaxGrowth ? new Growth(((IGrowingData)this).Number, by) : null,
            _maxLength = MaxEncodedLength + by.MaxEncodedLength + MergeOverhead,
        };

    /// <summary>Which type, and how large.</summary>
    public override string ToString() => $"{T.Kind}, {EncodedLength} bytes";
}
