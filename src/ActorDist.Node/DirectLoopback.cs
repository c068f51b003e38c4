using System.Net;

namespace ActorDist.Node;

/// <summary>
/// Bypasses the system proxy for loopback addresses. If http_proxy is set, .NET would otherwise send requests for 127.0.0.1 to the proxy.
/// </summary>
internal sealed class DirectLoopback(IWebProxy others) : IWebProxy
{
    /// <inheritdoc/>
    public ICredentials? Credentials
    {
        get => others.Credentials;
        set => others.Credentials = value;
    }

    /// <summary>Makes this the default proxy of all HTTP clients in the process. Idempotent.</summary>
    public static void Install()
    {
        if (HttpClient.DefaultProxy is not DirectLoopback)
            HttpClient.DefaultProxy = new DirectLoopback(HttpClient.DefaultProxy);
    }

    /// <inheritdoc/>
    public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : others.GetProxy(destination);

    /// <inheritdoc/>
    public bool IsBypassed(Uri host) => host.IsLoopback
        || (IPAddress.TryParse(host.Host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address))
        || others.IsBypassed(host);
}
