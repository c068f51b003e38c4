using System.Security.Cryptography;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// The secret in a webhook's URL. It is derived from the group's random secret, so it can be shown to the tenant again without being
/// stored. Lookups use only its hash.
/// </summary>
internal static class WebhookCapability
{
    /// <summary>The length in bytes of a capability, its hash and a group's secret.</summary>
    public const int Bytes = 32;

    /// <summary>The capability of a webhook: HMAC-SHA-256 of its ID under the group's secret.</summary>
    public static byte[] Of(ReadOnlySpan<byte> groupSecret, Guid webhookId) =>
        HMACSHA256.HashData(groupSecret, webhookId.ToByteArray(bigEndian: true));

    /// <summary>Returns the SHA-256 hash that is stored and sent in place of the capability.</summary>
    public static byte[] HashOf(ReadOnlySpan<byte> capability) => SHA256.HashData(capability);

    /// <summary>Checks in constant time whether a hash matches the webhook's capability.</summary>
    public static bool IsOf(ReadOnlySpan<byte> groupSecret, Guid webhookId, ReadOnlySpan<byte> hash) =>
        CryptographicOperations.FixedTimeEquals(HashOf(Of(groupSecret, webhookId)), hash);
}
