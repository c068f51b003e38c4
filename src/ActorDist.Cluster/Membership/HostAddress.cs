using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorDist.Cluster.Membership;

/// <summary>A DNS name or IP address with a port. A name stays a name until it is resolved, and the port is always written out.</summary>
internal sealed record HostAddress
{
    private HostAddress(string host, int port)
    {
        Host = host;
        Port = port;
    }

    /// <summary>The host as in a URL: a lower-case name, an IPv4 address, or an IPv6 address in brackets.</summary>
    public string Host { get; }

    /// <summary>The TCP port.</summary>
    public int Port { get; init; }

    /// <summary>The host without brackets, for sockets and certificates.</summary>
    public string BareHost => Host.Trim('[', ']');

    /// <summary>The host for comparing member addresses, in which localhost is 127.0.0.1.</summary>
    public string CanonicalHost => Host is "localhost" ? "127.0.0.1" : Host;

    /// <summary>The IP address, or null if the host needs DNS.</summary>
    public IPAddress? Ip => IPAddress.TryParse(CanonicalHost, out var address) ? address : null;

    /// <summary>Whether the host is 0.0.0.0 or ::, which can be listened on but not connected to.</summary>
    public bool IsWildcard => IPAddress.Any.Equals(Ip) || IPAddress.IPv6Any.Equals(Ip);

    /// <summary>The host and port of a URL, including a port that its scheme implies.</summary>
    public static HostAddress Of(Uri url) => new(url.Host, url.Port);

    /// <summary>Parses a host that has no port in its text. Returns null if it is invalid.</summary>
    public static HostAddress? ParseHost(string? text, int port = 0)
    {
        var host = (text ?? "").Trim().ToLowerInvariant();
        var bare = host is ['[', .. var inside, ']'] ? inside : host;
        if (bare.Contains('[', StringComparison.Ordinal) || !IPAddress.TryParse(bare, out var address))
            return IsName(host) ? new HostAddress(host, port) : null;
        if (address.AddressFamily == AddressFamily.InterNetworkV6)
            return new HostAddress($"[{address}]", port);
        // Accept only the canonical form, because IPAddress would read 10.1 as 10.0.0.1, and 010.0.0.1 as 8.0.0.1.
        return string.Equals(address.ToString(), bare, StringComparison.Ordinal) ? new HostAddress(bare, port) : null;
    }

    /// <summary>Parses HOST:PORT or [IPv6]:PORT, or a host alone if there is a default port. Returns null if it is invalid.</summary>
    public static HostAddress? Parse(string? text, int? defaultPort = null)
    {
        text = (text ?? "").Trim();
        var colon = text.LastIndexOf(':');
        var hasPort = colon > 0 && (text[colon - 1] == ']' || text.IndexOf(':', StringComparison.Ordinal) == colon);
        if (!hasPort)
            return defaultPort is { } usual ? ParseHost(text, usual) : null;
        if (!ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port) || port == 0)
            return null;
        return ParseHost(text[..colon], port);
    }

    /// <summary>Looks up the current IPv4 and IPv6 addresses. The result is empty if the name does not resolve now.</summary>
    public async Task<IReadOnlyList<IPEndPoint>> ResolveAsync(CancellationToken cancellation)
    {
        try
        {
            var addresses = Ip is { } ip ? [ip] : await Dns.GetHostAddressesAsync(Host, cancellation);
            return [.. addresses.Select(address => new IPEndPoint(address, Port))];
        }
        catch (SocketException)
        {
            return [];
        }
    }

    /// <summary>HOST:PORT.</summary>
    public override string ToString() => $"{Host}:{Port}";

    /// <summary>
    /// Whether the text is a host name. Its last label needs a letter, so that a mistyped IPv4 address is not taken for one.
    /// </summary>
    private static bool IsName(string host)
    {
        var labels = (host.EndsWith('.') ? host[..^1] : host).Split('.');
        return host.Length <= 253
            && labels[^1].Any(char.IsAsciiLetter)
            && labels.All(label => label is [not '-', ..] and [.., not '-'] and { Length: <= 63 })
            && host.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.');
    }
}
