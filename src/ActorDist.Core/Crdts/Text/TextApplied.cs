using System.Runtime.InteropServices;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>The result of applying a batch to a document. A batch is applied completely or not at all.</summary>
/// <param name="Operations">The number of new operations applied.</param>
/// <param name="Missing">A missing dependency, or null. If set, nothing was applied: apply the dependency and retry.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TextApplied(long Operations, Dot? Missing);
