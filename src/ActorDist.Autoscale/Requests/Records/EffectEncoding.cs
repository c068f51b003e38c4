using System.Text;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Encodes an effect as a format byte, the group and the change. The request ID is omitted, because it is part of the register key.
/// </summary>
internal static class EffectEncoding
{
    private const byte Format = 1;

    /// <summary>Writes an effect.</summary>
    public static byte[] Encode(ScalingEffect effect)
    {
        var change = SpanWriter.ZigZag(effect.Change);
        var group = Encoding.UTF8.GetBytes(effect.GroupId);
        var buffer = new byte[1 + SpanWriter.SizeOfBytes(group.Length) + SpanWriter.SizeOf(change)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Bytes(group);
        writer.Unsigned(change);
        return buffer;
    }

    /// <summary>Decodes the effect of the given request.</summary>
    /// <exception cref="FormatException">The data is malformed or exceeds a limit.</exception>
    public static ScalingEffect Decode(string requestId, ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        var format = reader.Byte("effect format");
        if (format != Format)
            throw new FormatException($"effect format {format} is not known; this node reads format {Format}");
        var group = Encoding.UTF8.GetString(encoded[reader.Bytes("groupId", ScalingRequest.MaxIdBytes)]);
        var change = reader.Signed("change");
        reader.End("effect");
        var error = ScalingRequest.ValidateId("groupId", group) ?? ScalingRequest.ValidateChange(change);
        if (error is not null)
            throw new FormatException(error);
        return new ScalingEffect(requestId, group, (int)change);
    }
}
