using System.Runtime.InteropServices;

namespace ActorDist.Core.Clocks;

/// <summary>A value and the dot of its write. The dot is null until a server assigns one.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct DottedValue<T>(Dot? Dot, T Value);
