using System.Diagnostics.CodeAnalysis;
using ActorDist.Cluster.Membership;

namespace ActorDist.Pbm.Protocol;

/// <summary>The address of a node's pbm listener.</summary>
internal readonly record struct NodeAddress(string Host, int Port)
{
    /// <summary>The default pbm port.</summary>
    public const int UsualPort = 9110;

    /// <summary>Parses a host with an optional port. Returns null if it is invalid.</summary>
    public static NodeAddress? Parse(string? text) =>
        HostAddress.Parse(text, UsualPort) is { } address ? new NodeAddress(address.BareHost, address.Port) : null;

    /// <summary>Parses a word that cannot be the name of a palette: localhost, or an address with a dot or a colon.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out NodeAddress address)
    {
        address = Parse(text) ?? default;
        return address != default && (address.Host is "localhost" || text.AsSpan().ContainsAny('.', ':'));
    }

    public override string ToString() => Host.Contains(':') ? $"[{Host}]:{Port}" : $"{Host}:{Port}";
}
