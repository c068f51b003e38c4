using System.Text;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Binds a request to a group before it is executed. A retry then reaches the same group even if the name has been reassigned.
/// </summary>
/// <param name="Effect">The requested change.</param>
/// <param name="Group">The resolved group, as <c>TENANT/ID</c>.</param>
/// <param name="AtMs">The time of the binding, in Unix milliseconds.</param>
internal sealed record RequestTarget(ScalingEffect Effect, string Group, long AtMs)
{
    private const byte Format = 1;

    /// <summary>Longest name of a group, in bytes of UTF-8.</summary>
    private const int MaxGroupBytes = 512;

    internal string Tenant => Group.Split('/')[0];

    /// <summary>The name that the group must have, or null if the request gave the group's ID.</summary>
    internal string? Name => GroupFinder.NameIn(Effect.GroupId, Group);

    /// <summary>The command for the group, which rejects it if it no longer has the name that the client gave.</summary>
    internal GroupCommand.Scale ScaleCommand(CommandStamp stamp) => new(stamp, Effect.Change) { ExpectedName = Name };

    /// <summary>Decodes the target of the given request.</summary>
    /// <exception cref="FormatException">The data is malformed or has an unknown format.</exception>
    public static RequestTarget Decode(string requestId, ReadOnlySpan<byte> encoded) =>
        RequestClaim.Decode(requestId, encoded)?.Target ?? DecodeFormat1(requestId, encoded);

    internal static RequestTarget DecodeFormat1(string requestId, ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        var format = reader.Byte("target format");
        if (format != Format)
            throw new FormatException($"target format {format} is not known; upgrade this node");
        var at = reader.NonNegative("time");
        var group = Encoding.UTF8.GetString(encoded[reader.Bytes("group", MaxGroupBytes)]);
        return new RequestTarget(EffectEncoding.Decode(requestId, encoded[reader.Position..]), group, at);
    }

    /// <summary>Encodes the target.</summary>
    public byte[] Encode()
    {
        var group = Encoding.UTF8.GetBytes(Group);
        var head = new byte[1 + SpanWriter.SizeOf((ulong)AtMs) + SpanWriter.SizeOfBytes(group.Length)];
        var writer = new SpanWriter(head);
        writer.Byte(Format);
        writer.Unsigned((ulong)AtMs);
        writer.Bytes(group);
        return [.. head, .. EffectEncoding.Encode(Effect)];
    }
}
