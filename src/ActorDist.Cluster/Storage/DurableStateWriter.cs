using ActorDist.Cluster.AkkaBindings;
using ActorDist.Core;
using Akka.DistributedData.Durable;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Decides whether to store a full state or a delta. Small states are always written in full. For a large one, deltas are appended until
/// they reach its size, and then it is rewritten. The amortized cost of an update is therefore independent of the state's size.
/// </summary>
internal sealed class DurableStateWriter(DurableStates states, GossipPace pace)
{
    /// <summary>States below this many bytes are written in full, because a delta record would save little.</summary>
    /// <remarks>Only the simulator changes it.</remarks>
    internal static int SmallState { get; set; } = 2048;

    private readonly Dictionary<string, Written> _large = new(StringComparer.Ordinal);

    /// <summary>Keys whose stored state is uncertain, and which need a full write.</summary>
    private readonly HashSet<string> _uncertain = new(StringComparer.Ordinal);

    /// <summary>The keys that have stored deltas.</summary>
    public IEnumerable<string> KeysWithDeltas => _large.Where(written => written.Value.HasDeltas).Select(written => written.Key);

    /// <summary>Records a state loaded at start-up.</summary>
    public void Loaded(string key, DurableDataEnvelope data, int whole, IReadOnlyList<byte[]> deltas)
    {
        if (data.Data is IGrowingData && (deltas.Count > 0 || whole >= SmallState))
            _large[key] = new Written(data, whole, deltas);
        else if (deltas.Count > 0)
            _uncertain.Add(key);
    }

    /// <summary>Returns the writes for a state. The batch is empty if that state was already submitted.</summary>
    public StorageBatch Write(string key, DurableDataEnvelope data)
    {
        var batch = new StorageBatch();
        var growing = data.Data as IGrowingData;
        var growth = growing?.TakeGrowth();
        if (growing is null || _uncertain.Contains(key) || !_large.TryGetValue(key, out var written) || !written.HasMarksOf(data))
            WriteWhole(batch, key, data);
        else if (growing.Number != written.Number && !TryWriteDelta(batch, key, data, growth, written))
            WriteWhole(batch, key, data);
        return batch;
    }

    /// <summary>Replaces a key's stored deltas with its full state.</summary>
    public void Fold(StorageBatch batch, string key) => WriteWhole(batch, key, _large[key].Data);

    /// <summary>Records a rejected write, so that the next one stores the full state.</summary>
    public void Refused(string key) => _uncertain.Add(key);

    private bool TryWriteDelta(StorageBatch batch, string key, DurableDataEnvelope data, Growth? growth, Written written)
    {
        if (growth?.From != written.Number)
            return false;
        var delta = states.Serialize(new DurableDataEnvelope(growth.Delta));
        if (written.Deltas + delta.Length > written.Whole)
            return false;
        BranchProbe.Reached(RareBranch.CrdtDeltaStored);
        states.Put(batch, key, written.Next, delta);
        written.Add(data, delta.Length);
        pace.Changed(key, written.Whole);
        return true;
    }

    private void WriteWhole(StorageBatch batch, string key, DurableDataEnvelope data)
    {
        var whole = states.Serialize(data);
        states.Put(batch, key, whole);
        if (whole.Length >= SmallState)
            pace.Changed(key, whole.Length);
        if (_uncertain.Remove(key) || _large.GetValueOrDefault(key) is { HasDeltas: true })
            states.DeleteDeltas(batch, key);
        if (whole.Length >= SmallState && data.Data is IGrowingData)
            _large[key] = new Written(data, whole.Length, []);
        else
            _large.Remove(key);
    }

    /// <summary>A large state as it will be on disk once pending writes complete.</summary>
    private sealed class Written(DurableDataEnvelope data, int whole, IReadOnlyList<byte[]> deltas)
    {
        public DurableDataEnvelope Data { get; private set; } = data;

        public long Number => ((IGrowingData)Data.Data).Number;

        /// <summary>The size of the stored full state, in bytes.</summary>
        public int Whole => whole;

        /// <summary>The total size of the stored deltas, in bytes.</summary>
        public long Deltas { get; private set; } = deltas.Sum(delta => (long)delta.Length);

        /// <summary>The number of the next delta.</summary>
        public uint Next { get; private set; } = (uint)deltas.Count;

        public bool HasDeltas => Next > 0;

        public void Add(DurableDataEnvelope data, int delta) => (Data, Deltas, Next) = (data, Deltas + delta, Next + 1);

        /// <summary>Whether the pruning markers are unchanged. Deltas do not carry them, so a change requires a full write.</summary>
        public bool HasMarksOf(DurableDataEnvelope other)
        {
            var (known, marks) = (DurableEnvelopes.MarksOf(Data), DurableEnvelopes.MarksOf(other));
            return ReferenceEquals(known, marks)
                || (known.Count == marks.Count && marks.All(mark => known.TryGetValue(mark.Key, out var state) && state.Equals(mark.Value)));
        }
    }
}
