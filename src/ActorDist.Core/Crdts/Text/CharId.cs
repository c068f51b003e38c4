using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>The ID of a character within a document or batch.</summary>
/// <param name="Agent">An index into the origin table, or -1 for the edge of the text.</param>
/// <param name="Seq">The number of the inserting operation, from 0. A <see cref="Clocks.Dot"/> counts from 1.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct CharId(int Agent, int Seq)
{
    /// <summary>The sentinel before the first character and after the last.</summary>
    public static CharId Edge { get; } = new(-1, 0);

    /// <summary>Whether this is the edge sentinel.</summary>
    public bool IsEdge => Agent < 0;
}
