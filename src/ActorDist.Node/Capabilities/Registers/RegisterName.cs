using Microsoft.AspNetCore.Http.Features;

namespace ActorDist.Node.Http;

/// <summary>A name in a path: of a register, or of a scaling request.</summary>
internal static class RegisterName
{
    /// <summary>Where the routes of registers begin.</summary>
    public const string Prefix = "/v1/registers/";

    /// <summary>The register's name.</summary>
    /// <exception cref="RefusedRequestException">The path was not sent in its plain form, and the name cannot be told.</exception>
    public static string Of(HttpContext http) => Of(http, "key", Prefix);

    /// <summary>
    /// Routing decodes everything but %2F, so "a%2Fb" there is what was sent as a%2Fb or as a%252Fb. Only what was sent tells.
    /// </summary>
    /// <param name="http">The request.</param>
    /// <param name="part">The route's part that holds it.</param>
    /// <param name="prefix">Where the route begins.</param>
    /// <exception cref="RefusedRequestException">The path was not sent in its plain form, and the name cannot be told.</exception>
    public static string Of(HttpContext http, string part, string prefix)
    {
        var routed = (string)http.Request.RouteValues[part]!;
        return routed.Contains('%', StringComparison.Ordinal) ? Decode(http, routed, prefix) : routed;
    }

    private static string Decode(HttpContext http, string routed, string prefix)
    {
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (target.StartsWith(prefix, StringComparison.Ordinal))
        {
            var sent = target.AsSpan(prefix.Length);
            var end = sent.IndexOfAny('/', '?');
            var name = Uri.UnescapeDataString(end < 0 ? sent : sent[..end]);
            // Dot segments in the target would make the routed segment another one.
            if (string.Equals(Encoded(name), Encoded(routed), StringComparison.Ordinal))
            {
                return name;
            }
        }

        throw RefusedRequestException.BadRequest(
            $"The name contains a percent sign or a slash, so the path must be sent as {prefix}NAME, without dot segments.");
    }

    private static string Encoded(string name) =>
        name.Replace("/", "%2F", StringComparison.Ordinal).Replace("%2f", "%2F", StringComparison.Ordinal);
}
