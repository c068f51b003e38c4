using ActorDist.Core;
using Akka.DistributedData.Durable;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Decides what of a state must go to the disk. Small ones go as a whole. Of a large one goes what was merged into it, until that is as much as
/// the whole: then the whole is written again, so a change costs the same however large the state is.
/// </summary>
/// <param name="states">What lies on the disk.</param>
/// <param name="pace">Is told of large states that change.</param>
internal sealed class DurableStateWriter(DurableStates states, GossipPace pace)
{
    /// <summary>Below so many bytes a whole state costs little more than a delta, which has its record too.</summary>
    /// <remarks>Only the simulator changes it.</remarks>
    internal static int SmallState { get; set; } = 2048;

    private readonly Dictionary<string, Written> _large = new(StringComparer.Ordinal);

    /// <summary>Keys of which it is not certain what the disk has.</summary>
    private readonly HashSet<string> _uncertain = new(StringComparer.Ordinal);

    /// <summary>Keys with deltas beside them.</summary>
    public IEnumerable<string> KeysWithDeltas => _large.Where(written => written.Value.HasDeltas).Select(written => written.Key);

    /// <summary>Notes what was read from the disk.</summary>
    public void Loaded(string key, DurableDataEnvelope data, int whole, IReadOnlyList<byte[]> deltas)
    {
        if (data.Data is IGrowingData && (deltas.Count > 0 || whole >= SmallState))
            _large[key] = new Written(data, whole, deltas);
        else if (deltas.Count > 0)
            _uncertain.Add(key);
    }

    /// <summary>What to write; nothing where the state is on its way already.</summary>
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

    /// <summary>Writes the whole of a key that has deltas beside it.</summary>
    public void Fold(StorageBatch batch, string key) => WriteWhole(batch, key, _large[key].Data);

    /// <summary>What was to be written was not taken: the next time it is the whole.</summary>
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

    /// <summary>A large state as it is on the disk, or will be when what was written has got there.</summary>
    private sealed class Written(DurableDataEnvelope data, int whole, IReadOnlyList<byte[]> deltas)
    {
        public DurableDataEnvelope Data { get; private set; } = data;

        public long Number => ((IGrowingData)Data.Data).Number;

        /// <summary>Bytes of the whole.</summary>
        public int Whole => whole;

        /// <summary>Bytes of the deltas beside it.</summary>
        public long Deltas { get; private set; } = deltas.Sum(delta => (long)delta.Length);

        /// <summary>The number of the next delta.</summary>
        public uint Next { get; private set; } = (uint)deltas.Count;

        public bool HasDeltas => Next > 0;

        public void Add(DurableDataEnvelope data, int delta) => (Data, Deltas, Next) = (data, Deltas + delta, Next + 1);

        /// <summary>Whether the same nodes are pruned: what is written beside the whole says nothing of that.</summary>
        public bool HasMarksOf(DurableDataEnvelope other)
        {
            var (known, marks) = (DurableEnvelopes.MarksOf(Data), DurableEnvelopes.MarksOf(other));
            return ReferenceEquals(known, marks)
                || (known.Count == marks.Count && marks.All(mark => known.TryGetValue(mark.Key, out var state) && state.Equals(mark.Value)));
        }
    }
}
