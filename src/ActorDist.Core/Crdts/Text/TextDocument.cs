using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A collaborative text: a sequence CRDT with FugueMax ordering, so concurrent insertions at one position do not interleave, whether typed
/// forward or backward. Local and remote edits cost O(log n) in the number of runs. Replicas with the same operations have the same text.
/// </summary>
/// <remarks>
/// Positions and lengths are in UTF-16 units. A position inside a surrogate pair is rejected. Each inserted or deleted unit is one
/// operation of the document's <see cref="Origin"/>, counted by a <see cref="VectorClock"/>. The document is mutable and not thread-safe.
/// Use the immutable <see cref="TextState"/> to share it between threads.
/// </remarks>
public sealed class TextDocument
{
    /// <summary>Maximum number of operations of one origin.</summary>
    public const int MaxOperations = 1 << 30;

    /// <summary>Maximum number of visible UTF-16 units.</summary>
    public const int MaxLength = 1 << 29;

    /// <summary>Maximum number of origins that may have changed a document.</summary>
    public const int MaxOrigins = VectorClockEncoding.MaxEntries;

    private TextSequence _sequence = new();
    private int _agent = -1;
    private VectorClock _version;
    private long _versionOperations;

    /// <summary>Creates an empty document.</summary>
    /// <param name="origin">The origin of local edits. It must edit only this copy. If the copy lacks any of the origin's earlier
    /// operations, use a new epoch, or operation numbers would be reused.</param>
    public TextDocument(Origin origin) => Origin = origin;

    /// <summary>The origin of local edits.</summary>
    public Origin Origin { get; }

    /// <summary>UTF-16 units of the text.</summary>
    public int Length => _sequence.Length;

    /// <summary>The total number of applied operations.</summary>
    public long Operations => _sequence.Operations;

    /// <summary>The number of stored runs, including deleted ones. It determines memory use and tree depth.</summary>
    public int Runs => _sequence.Pieces;

    /// <summary>How many operations of each origin it knows.</summary>
    public VectorClock Version
    {
        get
        {
            if (_versionOperations == _sequence.Operations)
                return _version;
            List<Dot> entries = [];
            foreach (var log in _sequence.Agents)
            {
                if (log.Next > 0)
                    entries.Add(new Dot(log.Origin, (ulong)log.Next));
            }

            _version = VectorClock.Of([.. entries]);
            _versionOperations = _sequence.Operations;
            return _version;
        }
    }

    /// <summary>Inserts text at an index in UTF-16 units.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The index is past the end.</exception>
    /// <exception cref="ArgumentException">The text has a lone surrogate, or the index splits a surrogate pair.</exception>
    /// <exception cref="InvalidOperationException">The document would exceed a limit.</exception>
    public void Insert(int index, ReadOnlySpan<char> text)
    {
        if ((uint)index > (uint)Length)
            throw PastTheEnd(index, nameof(index));
        if (text.IsEmpty)
            return;
        if (text.Length == 1 ? char.IsSurrogate(text[0]) : !BatchCheck.IsWellFormed(text))
            throw new ArgumentException("the text contains an unpaired surrogate", nameof(text));
        _sequence.Type(RoomFor(text.Length, text.Length), index, text);
    }

    /// <summary>Deletes a range, given in UTF-16 units.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The range is out of bounds.</exception>
    /// <exception cref="ArgumentException">The range splits a surrogate pair.</exception>
    /// <exception cref="InvalidOperationException">The origin has reached its operation limit.</exception>
    public void Delete(int index, int count)
    {
        if ((uint)index > (uint)Length)
            throw PastTheEnd(index, nameof(index));
        if ((uint)count > (uint)(Length - index))
            throw new ArgumentOutOfRangeException(nameof(count), count, $"the text has {Length - index} units after position {index}");
        if (count > 0)
            _sequence.Erase(RoomFor(count, 0), index, count);
    }

    /// <summary>Fills the destination with the text that starts at a UTF-16 index.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The range is out of bounds.</exception>
    public void CopyTo(int index, Span<char> destination)
    {
        if ((uint)index > (uint)Length || destination.Length > Length - index)
            throw PastTheEnd(index + destination.Length, nameof(index));
        _sequence.CopyTo(index, destination);
    }

    /// <summary>The text.</summary>
    public override string ToString() => string.Create(Length, _sequence, static (destination, sequence) => sequence.CopyTo(0, destination));

    /// <summary>Applies the operations of another copy that this one lacks.</summary>
    /// <param name="other">The other copy, which is not modified.</param>
    /// <param name="splices">If not null, receives the visible changes in order.</param>
    public TextApplied Merge(TextDocument other, ICollection<TextSplice>? splices = null)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Apply(other.Collect(Version), splices);
    }

    /// <summary>Decodes a document for further editing.</summary>
    /// <param name="encoded">The output of <see cref="Encode()"/>.</param>
    /// <param name="origin">The origin of local edits. See the constructor.</param>
    /// <exception cref="FormatException">The data is malformed, has a newer format, or is not a whole document.</exception>
    public static TextDocument Decode(ReadOnlySpan<byte> encoded, Origin origin)
    {
        var document = new TextDocument(origin);
        if (document.Apply(encoded).Missing is { } missing)
            throw new FormatException($"text: not a whole document, {missing} is missing");
        return document;
    }

    /// <summary>Encodes all operations in the versioned, checksummed format of <see cref="TextEncoding"/>.</summary>
    public byte[] Encode() => Encode(VectorClock.Empty);

    /// <summary>Like <see cref="Encode()"/>, but in canonical order, so copies with the same operations produce the same bytes.</summary>
    public byte[] EncodeInOrder() => TextEncoding.Encode(new SequenceOperations(_sequence).InOrder());

    /// <summary>Encodes the operations that a peer at the given version lacks.</summary>
    public byte[] Encode(VectorClock known) => TextEncoding.Encode(Collect(known));

    /// <summary>Applies another copy's operations. Duplicates are ignored.</summary>
    /// <param name="encoded">The output of <see cref="Encode(VectorClock)"/>.</param>
    /// <param name="splices">If not null, receives the visible changes in order.</param>
    /// <returns>The number of new operations, or the missing dependency if nothing could be applied.</returns>
    /// <exception cref="FormatException">The data is invalid or has a newer format. Nothing was applied.</exception>
    public TextApplied Apply(ReadOnlySpan<byte> encoded, ICollection<TextSplice>? splices = null) => Apply(TextEncoding.Decode(encoded), splices);

    /// <summary>Like <see cref="EncodeInOrder"/>, but without the content of deleted text.</summary>
    internal byte[] EncodeCompact() => TextEncoding.Encode(new SequenceOperations(_sequence) { BlanksDeleted = true }.InOrder());

    /// <summary>The characters of the matching pieces, in text order.</summary>
    internal IEnumerable<TextSpan> Spans(Func<Piece, bool> matches) =>
        _sequence.InOrder().Where(matches).Select(piece => _sequence.Agents[piece.Agent].SpanOf(piece));

    /// <summary>Hides characters without an operation, so that <see cref="EncodeCompact"/> omits their content.</summary>
    internal void Hide(IdSet ids)
    {
        var spans = Spans(piece => !piece.IsDeleted).SelectMany(span => span.Split(ids.Bounds)).Where(span => ids.Contains(span.First));
        foreach (var (first, text) in spans.ToList())
            _sequence.MarkDeleted(new CharId(_sequence.FindAgent(first.Origin), (int)first.Counter - 1), text.Length, splices: null);
    }

    /// <summary>The operations that a peer at the given version lacks.</summary>
    internal TextBatch Collect(VectorClock known)
    {
        var agents = _sequence.Agents;
        Span<int> counts = agents.Length <= 64 ? stackalloc int[agents.Length] : new int[agents.Length];
        for (var i = 0; i < agents.Length; i++)
            counts[i] = (int)Math.Min(known[agents[i].Origin], (ulong)agents[i].Next);
        return new SequenceOperations(_sequence).Since(counts);
    }

    /// <summary>Applies a batch atomically.</summary>
    /// <exception cref="FormatException">The batch is invalid.</exception>
    internal TextApplied Apply(TextBatch batch, ICollection<TextSplice>? splices)
    {
        var agents = new int[batch.Origins.Length];
        var added = 0;
        for (var i = 0; i < agents.Length; i++)
        {
            agents[i] = _sequence.FindAgent(batch.Origins[i]);
            added += agents[i] < 0 ? 1 : 0;
        }

        if (_sequence.Agents.Length + added > MaxOrigins)
            throw new FormatException($"text: {_sequence.Agents.Length + added} origins, the limit is {MaxOrigins}");
        if (BatchCheck.Missing(_sequence, batch, agents) is { } missing)
            return new TextApplied(0, missing);
        if ((long)Length + batch.Text.Length > MaxLength)
            throw new FormatException($"text: longer than {MaxLength} units");

        var before = _sequence.Operations;
        foreach (ref readonly var run in batch.Runs)
        {
            if (agents[run.Agent] < 0)
                agents[run.Agent] = _sequence.AgentOf(batch.Origins[run.Agent]);
            if (!Apply(batch, run, agents, splices))
            {
                Restore(before);
                throw new FormatException(
                    $"text: operation {new Dot(batch.Origins[run.Agent], (ulong)run.Seq + 1)} names a left origin that is not left of its right one");
            }
        }

        return new TextApplied(_sequence.Operations - before, Missing: null);
    }

    private bool Apply(TextBatch batch, in TextRun run, ReadOnlySpan<int> agents, ICollection<TextSplice>? splices)
    {
        var agent = agents[run.Agent];
        var from = Math.Max(_sequence.Agents[agent].Next, run.Seq);
        if (from >= run.End)
            return true;
        var left = run.Left.IsEdge ? run.Left : run.Left with { Agent = agents[run.Left.Agent] };
        if (run.IsDelete)
        {
            _sequence.Integrate(agent, new DeletedRun(run.Seq, run.Length, left, run.IsBackward).Slice(from, run.End), splices);
            return true;
        }

        var right = run.Right.IsEdge ? run.Right : run.Right with { Agent = agents[run.Right.Agent] };
        if (from > run.Seq)
            left = new CharId(agent, from - 1);
        var text = batch.Text.Slice(run.Text + from - run.Seq, run.End - from);
        var index = _sequence.Integrate(agent, left, right, text, splices is not null);
        if (index >= 0)
            splices?.Add(new TextSplice(index, 0, text.ToString()));
        return index >= 0;
    }

    /// <summary>Rolls back a partly applied invalid batch by rebuilding the sequence from the earlier operations.</summary>
    private void Restore(long operations)
    {
        var batch = new SequenceOperations(_sequence).Since(new int[_sequence.Agents.Length], operations);
        _sequence = new TextSequence();
        _agent = -1;
        Apply(batch, splices: null);
    }

    /// <summary>Checks that an edit is within the limits, and returns the local origin's index.</summary>
    private int RoomFor(int operations, int length)
    {
        if (_agent < 0)
        {
            if (_sequence.FindAgent(Origin) < 0 && _sequence.Agents.Length == MaxOrigins)
                throw new InvalidOperationException($"the document was changed by {MaxOrigins} origins, which is the limit");
            _agent = _sequence.AgentOf(Origin);
        }

        if (_sequence.Agents[_agent].Next > MaxOperations - operations)
            throw new InvalidOperationException($"origin {Origin} would have more than {MaxOperations} operations");
        if (Length > MaxLength - length)
            throw new InvalidOperationException($"the text would be longer than {MaxLength} UTF-16 units");
        return _agent;
    }

    private ArgumentOutOfRangeException PastTheEnd(int index, string argument) =>
        new(argument, index, $"position {index} is not within the text, which has {Length} units");
}
