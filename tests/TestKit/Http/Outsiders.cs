using System.Net;
using Xunit;

namespace ActorDist.Testing.Http;

/// <summary>Makes a request look as a reverse proxy forwards it.</summary>
public static class Outsiders
{
    /// <summary>nginx with only <c>proxy_pass</c> adds no header, and sends the upstream's own host name.</summary>
    private const string PlainNginx = "HTTP/1.0";

    public static TheoryData<string> Signs => [PlainNginx, "X-Forwarded-For", "Via"];

    public static void Mark(HttpRequestMessage request, string sign)
    {
        if (sign is PlainNginx)
            request.Version = HttpVersion.Version10;
        else
            request.Headers.TryAddWithoutValidation(sign, "192.0.2.7");
    }
}
