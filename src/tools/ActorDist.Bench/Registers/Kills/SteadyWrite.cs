using System.Runtime.InteropServices;

namespace ActorDist.Bench.Registers.Kills;

/// <summary>A write that was begun on schedule. Times are since the writers started.</summary>
/// <param name="Endpoint">The index of the member that was called.</param>
/// <param name="Began">When it was sent.</param>
/// <param name="Ended">When it was answered, or given up.</param>
/// <param name="IsAcknowledged">Whether it was done.</param>
/// <param name="Error">The error, if any.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SteadyWrite(int Endpoint, TimeSpan Began, TimeSpan Ended, bool IsAcknowledged, string? Error = null);
