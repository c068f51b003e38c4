using ActorDist.Node.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorDist.Node.Capabilities.Registers;

/// <summary>Decodes a name from the request path, such as a register name or a request ID.</summary>
internal static class RegisterName
{
    /// <summary>The path prefix of the register routes.</summary>
    public const string Prefix = "/v1/registers/";

    /// <summary>Returns the register's name.</summary>
    /// <exception cref="RefusedRequestException">The path is not canonical, so the name is ambiguous.</exception>
    public static string Of(HttpContext http) => Of(http, "key", Prefix);

    /// <summary>
    /// Returns a decoded route value. Routing decodes everything except %2F, so a routed "a%2Fb" may have been sent as a%2Fb or a%252Fb.
    /// Only the raw target distinguishes them.
    /// </summary>
    /// <param name="http">The request.</param>
    /// <param name="part">The route parameter.</param>
    /// <param name="prefix">The path before that parameter.</param>
    /// <exception cref="RefusedRequestException">The path is not canonical, so the name is ambiguous.</exception>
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
            // Use the raw segment only if it matches the routed one. They can differ if the path contains "." or ".." segments.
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
