using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>A replacement in the visible text.</summary>
/// <param name="Index">The position, in UTF-16 units.</param>
/// <param name="Deleted">The number of UTF-16 units removed.</param>
/// <param name="Inserted">The inserted text.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TextSplice(int Index, int Deleted, string Inserted);
