namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// Orders characters inserted concurrently at the same position. It uses YjsMod: Yjs's conflict resolution plus the ordering of right
/// origins that makes it FugueMax.
/// </summary>
internal sealed class FugueOrder(SequencePieces pieces)
{
    /// <summary>Finds a character's insertion point.</summary>
    /// <param name="leaf">The leaf of the position just after its left origin.</param>
    /// <param name="slot">That position within the leaf.</param>
    /// <param name="id">The character.</param>
    /// <param name="left">Its left origin.</param>
    /// <param name="right">Its right origin.</param>
    /// <param name="rightHandle">The piece that starts with the right origin, or -1.</param>
    public (PieceTree.Leaf Leaf, int Slot) Place(PieceTree.Leaf leaf, int slot, CharId id, CharId left, CharId right, int rightHandle)
    {
        var place = (leaf, slot);
        var isPassing = false;
        while (true)
        {
            if (slot == leaf.Count && leaf.Next is { } following)
                (leaf, slot) = (following, 0);
            if (!isPassing)
                place = (leaf, slot);
            var handle = SequencePieces.HandleAt(leaf, slot);
            if (handle < 0 || handle == rightHandle)
                return place;
            ref readonly var other = ref pieces[handle];
            var order = CompareLeft(other.Left, left);
            if (order < 0)
                return place;
            if (order == 0)
            {
                var rights = CompareRight(other.Right, right);
                if (rights == 0 && CompareIds(id, other.First) < 0)
                    return place;
                isPassing = rights < 0;
            }

            slot++;
        }
    }

    private int CompareIds(CharId left, CharId right)
    {
        if (left.Agent == right.Agent)
            return left.Seq.CompareTo(right.Seq);
        return pieces.Agents[left.Agent].Origin.CompareTo(pieces.Agents[right.Agent].Origin);
    }

    private int CompareLeft(CharId one, CharId other)
    {
        if (one == other)
            return 0;
        if (one.IsEdge)
            return -1;
        return other.IsEdge ? 1 : pieces.Compare(one, other);
    }

    private int CompareRight(CharId one, CharId other)
    {
        if (one == other)
            return 0;
        if (one.IsEdge)
            return 1;
        return other.IsEdge ? -1 : pieces.Compare(one, other);
    }
}
