using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// A run of adjacent characters with consecutive IDs from one author, either all visible or all deleted. The first character's left origin
/// is <see cref="Left"/>, and each later one's is its predecessor. They share one right origin, because they were typed in sequence.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct Piece
{
    /// <summary>Bounds the cost of a split, which updates one <see cref="AgentLog"/> index entry per 64 characters.</summary>
    public const int MaxLength = 4096;

    /// <summary>The index of the origin that inserted the characters.</summary>
    public int Agent;

    /// <summary>The sequence number of the first character.</summary>
    public int Seq;

    /// <summary>UTF-16 units, at least 1.</summary>
    public int Length;

    /// <summary>Where its text begins in the origin's buffer.</summary>
    public int Text;

    /// <summary>Left origin of its first character.</summary>
    public CharId Left;

    /// <summary>Right origin of all of its characters.</summary>
    public CharId Right;

    /// <summary>The origin's next piece in the order of numbers, or -1.</summary>
    public int Next;

    /// <summary>Whether the characters are tombstones, kept only as anchors for others.</summary>
    public bool IsDeleted;

    /// <summary>The sequence number after the last character.</summary>
    public readonly int End => Seq + Length;

    /// <summary>The first character.</summary>
    public readonly CharId First => new(Agent, Seq);

    /// <summary>The last character.</summary>
    public readonly CharId Last => new(Agent, Seq + Length - 1);

    /// <summary>Whether the next piece continues this one, as if both had been typed in one run.</summary>
    public readonly bool Precedes(in Piece next) =>
        Agent == next.Agent && End == next.Seq && next.Left == Last && Right == next.Right && Text + Length == next.Text;

    /// <summary>Whether the next piece can be merged into this one.</summary>
    public readonly bool CanJoin(in Piece next) =>
        IsDeleted == next.IsDeleted && Length + next.Length <= MaxLength && Precedes(next);
}
