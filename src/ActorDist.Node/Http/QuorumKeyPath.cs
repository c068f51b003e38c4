using ActorDist.Core.Quorum;
using Microsoft.AspNetCore.Http.Features;

namespace ActorDist.Node.Http;

/// <summary>The bucket and the name of an object in a path.</summary>
internal static class QuorumKeyPath
{
    public const string Prefix = "/v1/quorum/";

    /// <summary>Parses the raw target, because routed values do not distinguish an encoded slash from the text %2F.</summary>
    /// <exception cref="RefusedRequestException">The path is not canonical.</exception>
    /// <exception cref="FormatException">The key is invalid.</exception>
    public static QuorumKey Of(HttpContext http)
    {
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (!target.StartsWith(Prefix, StringComparison.Ordinal))
        {
            throw NotPlain();
        }

        var path = target[Prefix.Length..];
        var query = path.IndexOf('?', StringComparison.Ordinal);
        path = query < 0 ? path : path[..query];
        // Reject "." and ".." segments, which would make the routed path differ from the raw one.
        if (path.Split('/') is not [{ Length: > 0 } bucket, { Length: > 0 } name] || IsDots(bucket) || IsDots(name))
        {
            throw NotPlain();
        }

        return new QuorumKey(Uri.UnescapeDataString(bucket), Uri.UnescapeDataString(name));
    }

    private static bool IsDots(string segment) => Uri.UnescapeDataString(segment) is "." or "..";

    private static RefusedRequestException NotPlain() =>
        RefusedRequestException.BadRequest($"The path must be {Prefix}BUCKET/NAME. Encode a slash in the name as %2F.");
}
