using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// The character sequence, in FugueMax order (Weidner and Kleppmann, "The Art of the Fugue: Minimizing Interleaving in Collaborative Text
/// Editing", 2023), computed by the equivalent list algorithm YjsMod. Each character records its left and right neighbours at insertion.
/// Among concurrent insertions at one position, the one whose right neighbour is further right comes first, and the lower origin breaks a
/// tie. Deleted characters remain as anchors. Runs are stored as <see cref="Piece"/>s in a <see cref="PieceTree"/>.
/// </summary>
internal sealed class TextSequence
{
    private readonly SequencePieces _pieces = new();
    private readonly PieceTree _tree;
    private readonly List<AgentLog> _agents;
    private readonly FugueOrder _order;
    private readonly Dictionary<Origin, int> _agentOf = [];
    private readonly List<Arrival> _arrivals = [];
    private int _typing = -1;
    private int _typingEnd;
    private int _typingSlot;
    private PieceTree.Leaf? _typingLeaf;

    public TextSequence()
    {
        (_tree, _agents) = (_pieces.Tree, _pieces.Agents);
        _order = new FugueOrder(_pieces);
    }

    /// <summary>Visible UTF-16 units.</summary>
    public int Length { get; private set; }

    /// <summary>Operations of all origins.</summary>
    public long Operations { get; private set; }

    /// <summary>The log of each origin, in order of first appearance.</summary>
    public ReadOnlySpan<AgentLog> Agents => CollectionsMarshal.AsSpan(_agents);

    /// <summary>The order in which operations were applied, run-length encoded by origin.</summary>
    public ReadOnlySpan<Arrival> Arrivals => CollectionsMarshal.AsSpan(_arrivals);

    /// <summary>The pieces by their handles; some are free.</summary>
    public ReadOnlySpan<Piece> Handles => _pieces.Handles;

    /// <summary>Pieces in the sequence, deleted ones too.</summary>
    public int Pieces
    {
        get
        {
            var count = 0;
            for (var leaf = _tree.First; leaf is not null; leaf = leaf.Next)
                count += leaf.Count;
            return count;
        }
    }

    /// <summary>The pieces in document order.</summary>
    public IEnumerable<Piece> InOrder()
    {
        for (var leaf = _tree.First; leaf is not null; leaf = leaf.Next)
        {
            for (var slot = 0; slot < leaf.Count; slot++)
                yield return _pieces[leaf.Handles[slot]];
        }
    }

    /// <summary>Returns the index of an origin, adding it if it is new.</summary>
    public int AgentOf(Origin origin)
    {
        ref var agent = ref CollectionsMarshal.GetValueRefOrAddDefault(_agentOf, origin, out var isKnown);
        if (isKnown)
            return agent;
        agent = _agents.Count;
        _agents.Add(new AgentLog(origin));
        return agent;
    }

    /// <summary>Index of an origin, or -1.</summary>
    public int FindAgent(Origin origin) => _agentOf.TryGetValue(origin, out var agent) ? agent : -1;

    /// <summary>Applies a local insertion. The text must be well-formed and the index in range.</summary>
    /// <exception cref="ArgumentException">The position is between the two halves of a character.</exception>
    public void Type(int agent, int index, ReadOnlySpan<char> text)
    {
        if (_typing >= 0 && index == _typingEnd)
        {
            ref var piece = ref _pieces[_typing];
            var log = _agents[agent];
            if (piece.Agent == agent && piece.End == log.Next && piece.Length + text.Length <= Piece.MaxLength)
            {
                Grow(ref piece, _typing, log, text);
                _tree.Change(_typingLeaf!, _typingSlot, text.Length);
                _typingEnd = index + text.Length;
                return;
            }
        }

        while (text.Length > Piece.MaxLength)
        {
            var part = char.IsHighSurrogate(text[Piece.MaxLength - 1]) ? Piece.MaxLength - 1 : Piece.MaxLength;
            TypePart(agent, index, text[..part]);
            index += part;
            text = text[part..];
        }

        TypePart(agent, index, text);
    }

    /// <summary>Applies a local deletion. The range must lie within the text.</summary>
    /// <exception cref="ArgumentException">The range begins or ends between the two halves of a character.</exception>
    public void Erase(int agent, int index, int count)
    {
        _typing = -1;
        CheckBoundary(index, nameof(index));
        CheckBoundary(index + count, nameof(count));
        var log = _agents[agent];
        while (count > 0)
        {
            _tree.Seek(index);
            var leaf = _tree.CursorLeaf!;
            var slot = _tree.CursorSlot;
            var offset = index - _tree.CursorStart;
            ref readonly var piece = ref _pieces[leaf.Handles[slot]];
            var length = Math.Min(count, piece.Length - offset);
            log.Append(new DeletedRun(log.Next, length, new CharId(piece.Agent, piece.Seq + offset), IsBackward: false));
            Count(agent, log, length);
            _pieces.Delete(leaf, slot, offset, length);
            Length -= length;
            count -= length;
        }
    }

    /// <summary>Applies a remote insertion. Its neighbours must exist, and it must be the origin's next operation.</summary>
    /// <returns>The position, or -1 without inserting if the left origin does not precede the right one.</returns>
    public int Integrate(int agent, CharId left, CharId right, ReadOnlySpan<char> text, bool wantsIndex)
    {
        _typing = -1;
        _tree.LiftCursor();
        var log = _agents[agent];
        var length = text.Length;
        _pieces.DivideAfter(left);
        var rightHandle = right.IsEdge ? -1 : _pieces.StartingAt(right);
        var (leaf, slot) = _pieces.Behind(left);
        if (SequencePieces.HandleAt(leaf, slot) != rightHandle)
        {
            if (!left.IsEdge && !right.IsEdge && _pieces.Compare(left, right) >= 0)
                return -1;
            (leaf, slot) = _order.Place(leaf, slot, new CharId(agent, log.Next), left, right, rightHandle);
        }

        while (text.Length > 0)
        {
            var part = Math.Min(text.Length, Piece.MaxLength);
            if (part < text.Length && char.IsHighSurrogate(text[part - 1]))
                part--;
            (leaf, slot) = Put(leaf, slot, agent, log, left, right, text[..part]);
            slot++;
            left = new CharId(agent, log.Next - 1);
            text = text[part..];
        }

        return wantsIndex ? _tree.IndexOf(leaf, slot) - length : 0;
    }

    /// <summary>Applies a remote deletion. Its characters must exist, and it must be the origin's next operation.</summary>
    public void Integrate(int agent, DeletedRun deletion, ICollection<TextSplice>? splices)
    {
        var log = _agents[agent];
        log.Append(deletion);
        Count(agent, log, deletion.Length);
        MarkDeleted(deletion.Target, deletion.Length, splices);
    }

    /// <summary>Hides existing characters without recording an operation.</summary>
    public void MarkDeleted(CharId first, int count, ICollection<TextSplice>? splices)
    {
        _typing = -1;
        _tree.LiftCursor();
        var seq = first.Seq;
        var end = seq + count;
        while (seq < end)
        {
            var handle = _pieces.PieceAt(first with { Seq = seq });
            ref readonly var piece = ref _pieces[handle];
            var offset = seq - piece.Seq;
            var length = Math.Min(end - seq, piece.Length - offset);
            if (!piece.IsDeleted)
            {
                var leaf = _tree.LeafOf(handle);
                var slot = leaf.SlotOf(handle);
                splices?.Add(new TextSplice(_tree.IndexOf(leaf, slot) + offset, length, ""));
                _pieces.Delete(leaf, slot, offset, length);
                Length -= length;
            }

            seq += length;
        }
    }

    /// <summary>Gets the character with an ID. Returns false if the operation is unknown or is a deletion.</summary>
    public bool TryGetChar(CharId id, out char unit)
    {
        var log = _agents[id.Agent];
        var handle = id.Seq < log.Next ? _pieces.PieceAt(id) : -1;
        if (handle < 0 || _pieces[handle].Seq > id.Seq)
        {
            unit = default;
            return false;
        }

        unit = log.Text(_pieces[handle].Text + id.Seq - _pieces[handle].Seq, 1)[0];
        return true;
    }

    /// <summary>The sequence number after the piece that holds a character, which must exist.</summary>
    public int EndOfCharacters(CharId id) => _pieces[_pieces.PieceAt(id)].End;

    /// <summary>Copies a part of the text.</summary>
    public void CopyTo(int index, Span<char> destination)
    {
        if (destination.IsEmpty)
            return;
        _typing = -1;
        _tree.Seek(index);
        var leaf = _tree.CursorLeaf;
        var slot = _tree.CursorSlot;
        var offset = index - _tree.CursorStart;
        for (; leaf is not null; leaf = leaf.Next, slot = 0)
        {
            for (; slot < leaf.Count; slot++)
            {
                if (leaf.Lengths[slot] == 0)
                    continue;
                ref readonly var piece = ref _pieces[leaf.Handles[slot]];
                var length = Math.Min(piece.Length - offset, destination.Length);
                _agents[piece.Agent].Text(piece.Text + offset, length).CopyTo(destination);
                destination = destination[length..];
                if (destination.IsEmpty)
                    return;
                offset = 0;
            }
        }
    }

    private void TypePart(int agent, int index, ReadOnlySpan<char> text)
    {
        var log = _agents[agent];
        PieceTree.Leaf leaf;
        int slot;
        var left = CharId.Edge;
        if (index == 0)
        {
            _tree.LiftCursor();
            leaf = _tree.First;
            slot = 0;
        }
        else
        {
            _tree.Seek(index - 1);
            leaf = _tree.CursorLeaf!;
            var handle = leaf.Handles[_tree.CursorSlot];
            var offset = index - _tree.CursorStart;
            ref readonly var piece = ref _pieces[handle];
            left = new CharId(piece.Agent, piece.Seq + offset - 1);
            slot = _tree.CursorSlot + 1;
            if (offset < piece.Length)
            {
                if (char.IsHighSurrogate(_agents[piece.Agent].Text(piece.Text + offset - 1, 1)[0]))
                    throw BetweenHalves(index, nameof(index));
                _pieces.Divide(leaf, slot - 1, offset);
                (leaf, slot) = _pieces.Behind(left);
            }
        }

        var next = SequencePieces.HandleAt(leaf, slot);
        var right = next < 0 ? CharId.Edge : _pieces[next].First;
        (leaf, slot) = Put(leaf, slot, agent, log, left, right, text);
        if (!ReferenceEquals(leaf, _tree.CursorLeaf))
        {
            _tree.Seek(index);
            Debug.Assert(ReferenceEquals(leaf, _tree.CursorLeaf), "the cursor is at what was typed");
        }

        _typing = leaf.Handles[slot];
        _typingLeaf = leaf;
        _typingSlot = slot;
        _typingEnd = index + text.Length;
        _tree.MoveCursor(slot, _typingEnd - _pieces[_typing].Length);
    }

    /// <summary>Inserts text at a position, extending the previous piece if the text continues it.</summary>
    /// <returns>The position of the piece that holds the text.</returns>
    private (PieceTree.Leaf Leaf, int Slot) Put(
        PieceTree.Leaf leaf, int slot, int agent, AgentLog log, CharId left, CharId right, ReadOnlySpan<char> text)
    {
        if (slot > 0)
        {
            var before = leaf.Handles[slot - 1];
            ref var piece = ref _pieces[before];
            if (!piece.IsDeleted && piece.Agent == agent && piece.End == log.Next && left == piece.Last && right == piece.Right
                && piece.Length + text.Length <= Piece.MaxLength)
            {
                Grow(ref piece, before, log, text);
                _tree.Change(leaf, slot - 1, text.Length);
                return (leaf, slot - 1);
            }
        }

        var handle = _pieces.Add(new Piece
        {
            Agent = agent,
            Seq = log.Next,
            Length = text.Length,
            Text = log.TextLength,
            Left = left,
            Right = right,
        });
        log.Append(text);
        Count(agent, log, text.Length);
        Length += text.Length;
        return _tree.Insert(leaf, slot, handle, text.Length);
    }

    private void Grow(ref Piece piece, int handle, AgentLog log, ReadOnlySpan<char> text)
    {
        log.Append(text);
        piece.Length += text.Length;
        log.Cover(handle, piece.End);
        Count(piece.Agent, log, text.Length);
        Length += text.Length;
    }

    private void Count(int agent, AgentLog log, int operations)
    {
        log.Next += operations;
        Operations += operations;
        var arrivals = CollectionsMarshal.AsSpan(_arrivals);
        if (arrivals.Length > 0 && arrivals[^1].Agent == agent && arrivals[^1].Count <= int.MaxValue - operations)
            arrivals[^1] = new Arrival(agent, arrivals[^1].Count + operations);
        else
            _arrivals.Add(new Arrival(agent, operations));
    }

    private void CheckBoundary(int index, string argument)
    {
        if (index == 0 || index == Length)
            return;
        _tree.Seek(index);
        ref readonly var piece = ref _pieces[_tree.CursorLeaf!.Handles[_tree.CursorSlot]];
        if (char.IsLowSurrogate(_agents[piece.Agent].Text(piece.Text + index - _tree.CursorStart, 1)[0]))
            throw BetweenHalves(index, argument);
    }

    private static ArgumentException BetweenHalves(int index, string argument) =>
        new($"position {index} is between the two halves of a surrogate pair", argument);
}
