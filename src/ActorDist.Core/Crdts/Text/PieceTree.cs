using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A B-tree of piece handles in document order. Blocks count their visible characters and link to their parents, so lookups by position and
/// by handle take O(log n). A cursor caches the last position and defers count updates until it leaves its leaf, so typing needs no tree
/// walk.
/// </summary>
/// <remarks>
/// Underfull blocks are not merged. A handle is removed only when two deleted pieces merge, so no leaf becomes empty, and the peak piece
/// count bounds the height.
/// </remarks>
internal sealed class PieceTree
{
    /// <summary>Maximum handles per leaf and children per node.</summary>
    public const int Capacity = 32;

    private Leaf?[] _leafOf = new Leaf?[64];
    private Block _root;
    private int _above;

    public PieceTree()
    {
        First = new Leaf();
        _root = First;
    }

    /// <summary>The leaf at the beginning of the sequence.</summary>
    public Leaf First { get; }

    /// <summary>The leaf of the last seek, or null. Code that moves nearby handles must update or clear the cursor.</summary>
    public Leaf? CursorLeaf { get; private set; }

    /// <summary>The handle under the cursor, as an index into its leaf.</summary>
    public int CursorSlot { get; private set; }

    /// <summary>Visible characters before the handle under the cursor.</summary>
    public int CursorStart { get; private set; }

    private int CursorLeafStart { get; set; }

    /// <summary>The leaf that holds a handle.</summary>
    public Leaf LeafOf(int handle) => _leafOf[handle]!;

    /// <summary>Puts the cursor on the piece that holds a visible character.</summary>
    /// <param name="index">The character; it must be there.</param>
    public void Seek(int index)
    {
        if (CursorLeaf is { } leaf && (uint)(index - CursorLeafStart) < (uint)leaf.Visible)
        {
            ScanFromCursor(leaf, index);
            return;
        }

        Flush();
        var block = _root;
        var start = 0;
        while (block is Node node)
        {
            ReadOnlySpan<int> visible = node.Visible;
            var slot = 0;
            while (index - start >= visible[slot])
                start += visible[slot++];
            block = node.Children[slot]!;
        }

        leaf = (Leaf)block;
        CursorLeaf = leaf;
        CursorLeafStart = start;
        CursorSlot = 0;
        CursorStart = start;
        ScanFromCursor(leaf, index);
    }

    /// <summary>Puts the cursor on another handle of its leaf.</summary>
    /// <param name="slot">The handle's index.</param>
    /// <param name="start">Visible characters before it.</param>
    public void MoveCursor(int slot, int start) => (CursorSlot, CursorStart) = (slot, start);

    /// <summary>Resets the cursor to the start of this leaf if it is in it. Call after the leaf's handles move.</summary>
    public void RewindCursor(Leaf leaf)
    {
        if (ReferenceEquals(leaf, CursorLeaf))
            MoveCursor(0, CursorLeafStart);
    }

    /// <summary>Clears the cursor. Required if the visible text before it changes.</summary>
    public void LiftCursor()
    {
        Flush();
        CursorLeaf = null;
    }

    /// <summary>Inserts a handle before a slot and returns its position. Clears the cursor if the leaf is split.</summary>
    public (Leaf Leaf, int Slot) Insert(Leaf leaf, int slot, int handle, int visible)
    {
        if (leaf.Count == Capacity)
        {
            LiftCursor();
            var right = Divide(leaf, slot);
            if (slot > leaf.Count)
            {
                slot -= leaf.Count;
                leaf = right;
            }
        }

        Span<int> handles = leaf.Handles;
        Span<int> lengths = leaf.Lengths;
        handles[slot..leaf.Count].CopyTo(handles[(slot + 1)..]);
        lengths[slot..leaf.Count].CopyTo(lengths[(slot + 1)..]);
        handles[slot] = handle;
        lengths[slot] = 0;
        leaf.Count++;
        if (handle >= _leafOf.Length)
            Array.Resize(ref _leafOf, Math.Max(handle + 1, _leafOf.Length * 2));
        _leafOf[handle] = leaf;
        Change(leaf, slot, visible);
        return (leaf, slot);
    }

    /// <summary>Removes a fully deleted piece from a leaf. It must not be the leaf's only piece.</summary>
    public void Remove(Leaf leaf, int slot)
    {
        Debug.Assert(leaf.Count > 1 && leaf.Lengths[slot] == 0, "only what is deleted leaves, and never the last");
        Span<int> handles = leaf.Handles;
        Span<int> lengths = leaf.Lengths;
        _leafOf[handles[slot]] = null;
        handles[(slot + 1)..leaf.Count].CopyTo(handles[slot..]);
        lengths[(slot + 1)..leaf.Count].CopyTo(lengths[slot..]);
        leaf.Count--;
        RewindCursor(leaf);
    }

    /// <summary>Adds to the number of visible characters of a handle.</summary>
    public void Change(Leaf leaf, int slot, int difference)
    {
        if (difference == 0)
            return;
        leaf.Lengths[slot] += difference;
        leaf.Visible += difference;
        if (ReferenceEquals(leaf, CursorLeaf))
            _above += difference;
        else
            ChangeAbove(leaf, difference);
    }

    /// <summary>Visible characters before a handle.</summary>
    public int IndexOf(Leaf leaf, int slot)
    {
        Flush();
        var index = 0;
        for (var i = 0; i < slot; i++)
            index += leaf.Lengths[i];
        for (Block block = leaf; block.Parent is { } parent; block = parent)
        {
            for (var i = 0; i < block.Slot; i++)
                index += parent.Visible[i];
        }

        return index;
    }

    /// <summary>Compares two handles by document order.</summary>
    public int Compare(int left, int right)
    {
        var (a, b) = (LeafOf(left), LeafOf(right));
        if (ReferenceEquals(a, b))
            return a.SlotOf(left) - a.SlotOf(right);
        Block x = a;
        Block y = b;
        while (!ReferenceEquals(x.Parent, y.Parent))
            (x, y) = (x.Parent!, y.Parent!);
        return x.Slot - y.Slot;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ScanFromCursor(Leaf leaf, int index)
    {
        ReadOnlySpan<int> lengths = leaf.Lengths;
        var slot = CursorSlot;
        var start = CursorStart;
        while (index < start)
            start -= lengths[--slot];
        while (index >= start + lengths[slot])
            start += lengths[slot++];
        CursorSlot = slot;
        CursorStart = start;
    }

    private void Flush()
    {
        if (_above == 0)
            return;
        ChangeAbove(CursorLeaf!, _above);
        _above = 0;
    }

    private static void ChangeAbove(Block block, int difference)
    {
        for (; block.Parent is { } parent; block = parent)
            parent.Visible[block.Slot] += difference;
    }

    /// <summary>Splits a full leaf in half, or moves only the last two handles if the insert is at the end of the document.</summary>
    private Leaf Divide(Leaf leaf, int slot)
    {
        var keep = slot == Capacity && leaf.Next is null ? Capacity - 2 : Capacity / 2;
        var right = new Leaf { Count = Capacity - keep, Next = leaf.Next };
        leaf.Next = right;
        ReadOnlySpan<int> handles = leaf.Handles;
        ReadOnlySpan<int> lengths = leaf.Lengths;
        handles[keep..].CopyTo(right.Handles);
        lengths[keep..].CopyTo(right.Lengths);
        leaf.Count = keep;
        foreach (var handle in handles[keep..])
            _leafOf[handle] = right;
        foreach (var length in lengths[keep..])
            right.Visible += length;
        leaf.Visible -= right.Visible;
        InsertAfter(leaf, leaf.Visible, right, right.Visible);
        return right;
    }

    private void InsertAfter(Block left, int leftVisible, Block right, int rightVisible)
    {
        var parent = left.Parent;
        if (parent is null)
        {
            parent = new Node { Count = 1 };
            parent.Children[0] = left;
            left.Parent = parent;
            left.Slot = 0;
            _root = parent;
        }
        else if (parent.Count == Capacity)
        {
            Divide(parent);
            parent = left.Parent!;
        }

        parent.Visible[left.Slot] = leftVisible;
        for (var i = parent.Count; i > left.Slot + 1; i--)
        {
            parent.Children[i] = parent.Children[i - 1];
            parent.Children[i]!.Slot = i;
            parent.Visible[i] = parent.Visible[i - 1];
        }

        var slot = left.Slot + 1;
        parent.Children[slot] = right;
        parent.Visible[slot] = rightVisible;
        parent.Count++;
        right.Parent = parent;
        right.Slot = slot;
    }

    private void Divide(Node node)
    {
        const int Keep = Capacity / 2;
        var right = new Node { Count = Capacity - Keep };
        var moved = 0;
        for (var i = 0; i < right.Count; i++)
        {
            var child = node.Children[Keep + i]!;
            node.Children[Keep + i] = null;
            right.Children[i] = child;
            right.Visible[i] = node.Visible[Keep + i];
            moved += right.Visible[i];
            child.Parent = right;
            child.Slot = i;
        }

        node.Count = Keep;
        var kept = 0;
        for (var i = 0; i < Keep; i++)
            kept += node.Visible[i];
        InsertAfter(node, kept, right, moved);
    }

    /// <summary>A part of the tree.</summary>
    internal abstract class Block
    {
        public Node? Parent { get; set; }

        /// <summary>Which of its parent's children it is.</summary>
        public int Slot { get; set; }
    }

    /// <summary>Handles in the order of the sequence.</summary>
    internal sealed class Leaf : Block
    {
        public Numbers Handles;

        /// <summary>The visible character count of each handle.</summary>
        public Numbers Lengths;

        public int Count { get; set; }

        /// <summary>The leaf's total visible characters.</summary>
        public int Visible { get; set; }

        /// <summary>The next leaf of the sequence.</summary>
        public Leaf? Next { get; set; }

        public int SlotOf(int handle)
        {
            ReadOnlySpan<int> handles = Handles;
            return handles[..Count].IndexOf(handle);
        }
    }

    /// <summary>Blocks in the order of the sequence.</summary>
    internal sealed class Node : Block
    {
        public Blocks Children;

        /// <summary>The visible character count of each subtree.</summary>
        public Numbers Visible;

        public int Count { get; set; }
    }

    // The layout must be sequential. With auto layout, ReadyToRun and the runtime align the field differently, and reads use the wrong
    // offset.
    [InlineArray(Capacity)]
    [StructLayout(LayoutKind.Sequential)]
    internal struct Numbers
    {
        private int _first;
    }

    [InlineArray(Capacity)]
    [StructLayout(LayoutKind.Sequential)]
    internal struct Blocks
    {
        private Block? _first;
    }
}
