using System.Runtime.InteropServices;

namespace ActorDist.Verification.Workloads.Logs;

/// <summary>The reply: where a message was put, or the messages that were read, in the order in which they came.</summary>
/// <param name="Entries">The messages with their places.</param>
public sealed record LogOutput(IReadOnlyList<LogEntry> Entries)
{
    /// <summary>Nothing.</summary>
    public static LogOutput Empty { get; } = new([]);
}

/// <summary>A message in its place.</summary>
/// <param name="Key">The log.</param>
/// <param name="Offset">Its place there; places may be left out.</param>
/// <param name="Value">The message.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct LogEntry(string Key, long Offset, long Value)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Value} at offset {Offset} of \"{Key}\"";
}
