using System.Globalization;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Idempotency keys that a client library generates for the retries of one call: <c>actordist-auto.EPOCH.RANDOM</c>. A key with an
/// epoch is short-lived. Once it has expired it is rejected, so its record can be removed without letting a late copy through.
/// With an empty epoch it is kept like any other key.
/// </summary>
internal static class GeneratedKey
{
    /// <summary>For how many epochs a short-lived key is accepted.</summary>
    public const int Epochs = 6;

    private const string Prefix = "actordist-auto.";

    public static bool Is(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Whether the key shows that its client does not know the epoch yet.</summary>
    public static bool LacksEpoch(string key) => key.StartsWith(Prefix + ".", StringComparison.Ordinal);

    /// <summary>The fingerprint to store for a request under any key.</summary>
    public static ulong Fingerprint(string key, ReadOnlySpan<byte> request)
    {
        var rest = Is(key) ? key.AsSpan(Prefix.Length) : default;
        return rest.IndexOf('.') is > 0 and var end && int.TryParse(rest[..end], NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
            ? KeyedRequest.ShortLived(epoch)
            : KeyedRequest.Of(request);
    }

    /// <summary>
    /// The outcome to report if the key lookup failed and nothing was executed. It is normally unknown, because an earlier attempt may have
    /// succeeded. For a generated key it is a failure, because the client library tracks its earlier attempts itself.
    /// </summary>
    public static OutcomeKind OutcomeWithoutLookup(string key) => Is(key) ? OutcomeKind.Failed : OutcomeKind.Unknown;
}
