namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// Stores, splits and merges a sequence's pieces. <see cref="Tree"/> indexes them by position and <see cref="Agents"/> by character ID.
/// </summary>
internal sealed class SequencePieces
{
    private Piece[] _pieces = new Piece[64];
    private int _pieceCount;
    private int _free = -1;

    /// <summary>The pieces in document order.</summary>
    public PieceTree Tree { get; } = new();

    /// <summary>The log of each origin, in order of first appearance.</summary>
    public List<AgentLog> Agents { get; } = [];

    /// <summary>The pieces, indexed by handle. Some slots are unused.</summary>
    public ReadOnlySpan<Piece> Handles => _pieces;

    /// <summary>The piece of a handle.</summary>
    public ref Piece this[int handle] => ref _pieces[handle];

    /// <summary>Allocates a piece for an origin's latest characters. The caller inserts it into the tree.</summary>
    /// <returns>Its handle.</returns>
    public int Add(Piece piece)
    {
        var handle = NewHandle();
        _pieces[handle] = piece;
        Agents[piece.Agent].Append(handle, _pieces);
        return handle;
    }

    /// <summary>The piece that holds a character, or the first one after it in the order of its origin's numbers, or -1.</summary>
    public int PieceAt(CharId id) => Agents[id.Agent].PieceAt(id.Seq, _pieces);

    /// <summary>Compares two characters by document order.</summary>
    public int Compare(CharId one, CharId other)
    {
        var (left, right) = (PieceAt(one), PieceAt(other));
        return left == right ? one.Seq.CompareTo(other.Seq) : Tree.Compare(left, right);
    }

    /// <summary>Makes a character the last of its piece.</summary>
    public void DivideAfter(CharId left)
    {
        if (left.IsEdge)
            return;
        var handle = PieceAt(left);
        var offset = left.Seq + 1 - _pieces[handle].Seq;
        if (offset == _pieces[handle].Length)
            return;
        var leaf = Tree.LeafOf(handle);
        Divide(leaf, leaf.SlotOf(handle), offset);
    }

    /// <summary>The position after the piece that ends with a character, or the start of the document for the edge.</summary>
    public (PieceTree.Leaf Leaf, int Slot) Behind(CharId left)
    {
        if (left.IsEdge)
            return (Tree.First, 0);
        var handle = PieceAt(left);
        var leaf = Tree.LeafOf(handle);
        return (leaf, leaf.SlotOf(handle) + 1);
    }

    /// <summary>The piece that begins with a character; one is divided if need be.</summary>
    public int StartingAt(CharId right)
    {
        var handle = PieceAt(right);
        var offset = right.Seq - _pieces[handle].Seq;
        if (offset == 0)
            return handle;
        var leaf = Tree.LeafOf(handle);
        return Divide(leaf, leaf.SlotOf(handle), offset);
    }

    /// <summary>The piece at a place, which may be the first of the next leaf, or -1 at the end.</summary>
    public static int HandleAt(PieceTree.Leaf leaf, int slot)
    {
        if (slot < leaf.Count)
            return leaf.Handles[slot];
        return leaf.Next is { } next ? next.Handles[0] : -1;
    }

    /// <summary>Splits a piece. The cursor is either cleared or left on the first part.</summary>
    /// <returns>The right part.</returns>
    public int Divide(PieceTree.Leaf leaf, int slot, int offset)
    {
        var right = NewHandle();
        var left = leaf.Handles[slot];
        ref var piece = ref _pieces[left];
        _pieces[right] = piece with
        {
            Seq = piece.Seq + offset,
            Length = piece.Length - offset,
            Text = piece.Text + offset,
            Left = new CharId(piece.Agent, piece.Seq + offset - 1),
        };
        piece.Length = offset;
        Agents[piece.Agent].Divided(left, right, _pieces);
        var visible = piece.IsDeleted ? 0 : _pieces[right].Length;
        Tree.Change(leaf, slot, -visible);
        Tree.Insert(leaf, slot + 1, right, visible);
        return right;
    }

    /// <summary>Marks part of a piece as deleted, merging it into an adjacent deleted piece if possible.</summary>
    public void Delete(PieceTree.Leaf leaf, int slot, int offset, int length)
    {
        var handle = leaf.Handles[slot];
        ref var piece = ref _pieces[handle];
        if (offset == 0 && length == piece.Length)
        {
            piece.IsDeleted = true;
            Tree.Change(leaf, slot, -length);
            if (slot + 1 < leaf.Count && piece.CanJoin(_pieces[leaf.Handles[slot + 1]]))
                Join(leaf, slot);
            if (slot > 0 && _pieces[leaf.Handles[slot - 1]].CanJoin(piece))
                Join(leaf, slot - 1);
            return;
        }

        if (offset == 0)
        {
            if (slot > 0 && TryMoveToLeft(leaf, slot, length))
                return;
            Divide(leaf, slot, length);
            _pieces[handle].IsDeleted = true;
            leaf = Tree.LeafOf(handle);
            Tree.Change(leaf, leaf.SlotOf(handle), -length);
            return;
        }

        if (offset + length == piece.Length)
        {
            if (slot + 1 < leaf.Count && TryMoveToRight(leaf, slot, length))
                return;
        }
        else
        {
            Divide(leaf, slot, offset + length);
            leaf = Tree.LeafOf(handle);
            slot = leaf.SlotOf(handle);
        }

        var right = Divide(leaf, slot, offset);
        _pieces[right].IsDeleted = true;
        leaf = Tree.LeafOf(right);
        Tree.Change(leaf, leaf.SlotOf(right), -length);
    }

    private bool TryMoveToLeft(PieceTree.Leaf leaf, int slot, int length)
    {
        var handle = leaf.Handles[slot];
        var neighbour = leaf.Handles[slot - 1];
        ref var piece = ref _pieces[handle];
        ref var before = ref _pieces[neighbour];
        if (!before.IsDeleted || before.Length + length > Piece.MaxLength || !before.Precedes(piece))
            return false;
        before.Length += length;
        piece.Left = before.Last;
        piece.Seq += length;
        piece.Text += length;
        piece.Length -= length;
        Agents[piece.Agent].Moved(neighbour, piece.Seq - length, piece.Seq);
        Tree.Change(leaf, slot, -length);
        return true;
    }

    private bool TryMoveToRight(PieceTree.Leaf leaf, int slot, int length)
    {
        var handle = leaf.Handles[slot];
        var neighbour = leaf.Handles[slot + 1];
        ref var piece = ref _pieces[handle];
        ref var behind = ref _pieces[neighbour];
        if (!behind.IsDeleted || behind.Length + length > Piece.MaxLength || !piece.Precedes(behind))
            return false;
        piece.Length -= length;
        behind.Left = piece.Last;
        behind.Seq -= length;
        behind.Text -= length;
        behind.Length += length;
        Agents[piece.Agent].Moved(neighbour, behind.Seq, behind.Seq + length);
        Tree.Change(leaf, slot, -length);
        return true;
    }

    private void Join(PieceTree.Leaf leaf, int slot)
    {
        var left = leaf.Handles[slot];
        var right = leaf.Handles[slot + 1];
        Agents[_pieces[left].Agent].Joined(left, right, _pieces);
        _pieces[left].Length += _pieces[right].Length;
        Tree.Remove(leaf, slot + 1);
        _pieces[right].Next = _free;
        _free = right;
    }

    private int NewHandle()
    {
        if (_free >= 0)
        {
            var handle = _free;
            _free = _pieces[handle].Next;
            return handle;
        }

        if (_pieceCount == _pieces.Length)
            Array.Resize(ref _pieces, _pieces.Length * 2);
        return _pieceCount++;
    }
}
