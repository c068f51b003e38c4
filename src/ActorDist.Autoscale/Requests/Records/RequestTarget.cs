using System.Text;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Binds a request to a group before it is executed. A retry then reaches the same group even if the name has been reassigned.
/// </summary>
/// <param name="Effect">The requested change.</param>
/// <param name="Group">The resolved group, as <c>TENANT/ID</c>.</param>
/// <param name="AtMs">The time of the binding, in Unix milliseconds.</param>
public sealed record RequestTarget(ScalingEffect Effect, string Group, long AtMs)
{
    private const byte Format = 1;

    /// <summary>Longest name of a group, in bytes of UTF-8.</summary>
    private const int MaxGroupBytes = 512;

    private const string MarkerGroup = "idempotency-key";

    /// <summary>Whether this only marks the ID as <see cref="RequestState.UsedAsKey"/>.</summary>
    internal bool IsKeyMarker => Group is MarkerGroup;

    internal string Tenant => (IsKeyMarker ? Effect.GroupId : Group).Split('/')[0];

    /// <summary>The name that the group must have, or null if the request gave the group's ID.</summary>
    internal string? Name => GroupFinder.NameIn(Effect.GroupId, Group);

    /// <summary>
    /// Creates the marker for an ID that is used as an idempotency key. An older node sees it as a conflicting request, and so rejects the
    /// ID.
    /// </summary>
    internal static RequestTarget KeyMarker(ScalingEffect effect, long nowMs) =>
        new(effect with { GroupId = $"{effect.GroupId} (by Idempotency-Key)" }, MarkerGroup, nowMs);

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
