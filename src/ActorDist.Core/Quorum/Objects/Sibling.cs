using System.Runtime.InteropServices;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Quorum;

/// <summary>One of an object's concurrent values.</summary>
/// <param name="Content">The value or tombstone.</param>
/// <param name="Dot">The write's dot, or null in modes without dots.</param>
/// <param name="WrittenAt">The write's timestamp in a last-write-wins bucket, otherwise null.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Sibling(Content Content, Dot? Dot, HybridTimestamp? WrittenAt);
