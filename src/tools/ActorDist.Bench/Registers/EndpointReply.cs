using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Registers;

/// <summary>How one operation ended.</summary>
/// <param name="Outcome">Succeeded, definitely failed, or unknown.</param>
/// <param name="Value">The value read or the reply body, if any.</param>
/// <param name="Error">The error, if any.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct EndpointReply(OperationOutcome Outcome, ReadOnlyMemory<byte>? Value = null, string? Error = null)
{
    /// <summary>A successful write.</summary>
    public static EndpointReply Done { get; } = new(OperationOutcome.Ok);

    /// <summary>A read that was answered.</summary>
    public static EndpointReply Read(ReadOnlyMemory<byte>? value) => new(OperationOutcome.Ok, value);

    /// <summary>The operation definitely had no effect.</summary>
    public static EndpointReply Failed(string error) => new(OperationOutcome.Failed, Error: error);

    /// <summary>The operation may have had an effect.</summary>
    public static EndpointReply Unknown(string error) => new(OperationOutcome.Unknown, Error: error);
}
