using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Etcd;

/// <summary>Where a member of etcd listens, on loopback.</summary>
/// <param name="Name">Its name.</param>
/// <param name="ClientPort">For clients.</param>
/// <param name="PeerPort">For the other members.</param>
/// <param name="Tls">Whether both ports use TLS.</param>
internal sealed record EtcdPlace(string Name, int ClientPort, int PeerPort, bool Tls)
{
    /// <summary>The port of a proxy in front of <see cref="PeerPort"/>, or null for none.</summary>
    public int? ProxyPort { get; init; }

    public string Host { get; init; } = NodeSpec.Loopback;

    /// <summary>The network namespace that has <see cref="Host"/>, or null for the lab's own.</summary>
    public string? Namespace { get; init; }

    /// <summary>For clients.</summary>
    public string ClientUrl => Url(ClientPort);

    /// <summary>The URL that the member binds for its peers.</summary>
    public string ListenPeerUrl => Url(PeerPort);

    /// <summary>The URL that its peers connect to.</summary>
    public string PeerUrl => Url(ProxyPort ?? PeerPort);

    private string Url(int port) => $"{(Tls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp)}://{Host}:{port}";
}
