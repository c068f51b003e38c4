using System.Collections.Frozen;
using System.Reflection;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Dashboard.Page;

/// <summary>Serves the web files embedded in assemblies. If two have the same name, the later assembly's file wins.</summary>
internal sealed class DashboardAssets(params Assembly[] assemblies)
{
    private const string ResourcePrefix = "page/";

    private readonly FrozenDictionary<string, Asset> _assets = assemblies
        .SelectMany(assembly => assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(ResourcePrefix, StringComparison.Ordinal))
            .Select(name => KeyValuePair.Create(name[ResourcePrefix.Length..], Load(assembly, name))))
        .ToFrozenDictionary(StringComparer.Ordinal);

    public IEnumerable<string> Names => _assets.Keys;

    /// <summary>Writes a file. Its scripts may also connect to <paramref name="origins"/>, each preceded by a space.</summary>
    public async Task ServeAsync(HttpContext http, string name, string origins = "")
    {
        var asset = _assets[name];
        var headers = http.Response.Headers;
        headers.ETag = asset.Tag;
        headers.CacheControl = "no-cache";
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers.ContentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + $"connect-src 'self'{origins}; frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'";
        if (string.Equals(http.Request.Headers.IfNoneMatch.ToString(), asset.Tag, StringComparison.Ordinal))
        {
            http.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        http.Response.ContentType = asset.Type;
        await http.Response.Body.WriteAsync(asset.Bytes, http.RequestAborted);
    }

    private static Asset Load(Assembly assembly, string resource)
    {
        using var stream = assembly.GetManifestResourceStream(resource)!;
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return new Asset(bytes, Type(resource), $"\"{Convert.ToHexStringLower(SHA256.HashData(bytes))[..16]}\"");
    }

    private static string Type(string name) => Path.GetExtension(name) switch
    {
        ".html" => "text/html; charset=utf-8",
        ".css" => "text/css; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".svg" => "image/svg+xml",
        ".txt" => "text/plain; charset=utf-8",
        var other => throw new NotSupportedException($"The page has a file '{name}' of an unknown type '{other}'."),
    };

    private sealed record Asset(byte[] Bytes, string Type, string Tag);
}
