using System.Runtime.InteropServices;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Sets;

/// <summary>When an element was last added and last removed.</summary>
/// <param name="Added">The last add; 0 for never.</param>
/// <param name="Removed">The last remove; 0 for never.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct ElementTimes(HybridTimestamp Added, HybridTimestamp Removed)
{
    /// <summary>Whether the element is present. An add wins a tie.</summary>
    public bool IsThere => Added.Packed > 0 && Added >= Removed;

    /// <summary>Keeps the later add and the later remove.</summary>
    public ElementTimes Merge(ElementTimes other) =>
        new(HybridTimestamp.Max(Added, other.Added), HybridTimestamp.Max(Removed, other.Removed));
}
