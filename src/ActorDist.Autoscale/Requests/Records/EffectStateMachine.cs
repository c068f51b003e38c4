using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Stores at most one effect per request ID until it expires (register kind <c>request</c>). A write returns the stored effect, so a caller
/// with a different body can detect the conflict.
/// </summary>
internal sealed class EffectStateMachine : IStateMachine
{
    /// <summary>The key prefix, as in <c>request/ID</c>.</summary>
    public const string KindName = "request";

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>Returns a request's register key.</summary>
    public static RegisterKey KeyOf(string requestId) => new(KindName, requestId);

    /// <summary>Decodes the stored effect from a reply. Returns null if the register is empty.</summary>
    /// <exception cref="FormatException">The reply is malformed or has an unknown format.</exception>
    public static ScalingEffect? Standing(string requestId, ReadOnlySpan<byte> reply) =>
        reply.IsEmpty ? null : EffectEncoding.Decode(requestId, reply);

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        if (RequestRemoval.Is(body))
            return false;
        var reader = new SpanReader(body);
        var format = reader.Byte("command format");
        if (format != EffectCommand.Format)
            throw new FormatException($"command format {format} is not known; this node reads format {EffectCommand.Format}");
        var operation = (EffectOperation)reader.Byte("operation");
        switch (operation)
        {
            case EffectOperation.Get:
                reader.End("command");
                return true;
            case EffectOperation.Record:
                EffectEncoding.Decode("", body[EffectCommand.HeadBytes..]);
                return false;
            default:
                throw new FormatException($"operation {(byte)operation} is not known to kind '{KindName}'");
        }
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        if (RequestRemoval.Is(body.Span))
            return RequestRemoval.Apply(current, body.Span);
        if (current.Exists || body.Span[1] != (byte)EffectOperation.Record)
            return Transition.Unchanged(current.Content);
        var effect = body[EffectCommand.HeadBytes..];
        return Transition.Changed(effect, effect);
    }
}
