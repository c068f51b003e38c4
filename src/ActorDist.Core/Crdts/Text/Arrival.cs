using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>A run of consecutively applied operations from one origin.</summary>
/// <param name="Agent">Index of the origin.</param>
/// <param name="Count">The count.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Arrival(int Agent, int Count);
