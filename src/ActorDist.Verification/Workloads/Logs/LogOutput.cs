using System.Runtime.InteropServices;

namespace ActorDist.Verification.Workloads.Logs;

/// <summary>The reply: the sent message with its offset, or the polled messages in order.</summary>
internal sealed record LogOutput(IReadOnlyList<LogEntry> Entries)
{
    /// <summary>A reply without messages.</summary>
    public static LogOutput Empty { get; } = new([]);
}

/// <summary>A message at an offset of a log. Offsets may have gaps.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct LogEntry(string Key, long Offset, long Value)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Value} at offset {Offset} of \"{Key}\"";
}
