using System.Net;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Names;
using ActorDist.Cluster.Tls;
using ActorDist.Faults.Hocon;
using ActorDist.Management.Pbm;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The settings and limits of the pbm listener, including <c>petabridge.cmd { host, port, token }</c>.</summary>
internal sealed record PbmListenerOptions
{
    /// <summary>Address to listen on: an IP address or <c>localhost</c>.</summary>
    public string Host { get; init; } = "127.0.0.1";

    /// <summary>Port to listen on; 0 lets the system choose.</summary>
    public int Port { get; init; } = 9110;

    /// <summary>The secret that every client must present, or empty for none. Petabridge.Cmd does not have this setting.</summary>
    public string Token { get; init; } = "";

    /// <summary>Tokens that can be rotated at run time. If set, they replace <see cref="Token"/>.</summary>
    public AccessTokens? Tokens { get; init; }

    /// <summary>The TLS certificate for remote clients. May be null on loopback.</summary>
    public NodeCertificate? Certificate { get; init; }

    internal AccessTokens Accepted => Tokens ?? AccessTokens.Of(Token);

    /// <summary>The maximum number of connected clients.</summary>
    public int MaxClients { get; init; } = ListenerSettings.Default.MaxClients;

    /// <summary>The maximum length of a request line, in bytes without the line feed.</summary>
    public int MaxLineBytes { get; init; } = ListenerSettings.Default.MaxLineBytes;

    /// <summary>Largest single answer, in bytes.</summary>
    public int MaxAnswerBytes { get; init; } = ListenerSettings.Default.MaxAnswerBytes;

    /// <summary>The maximum bytes queued for a slow client before it is disconnected.</summary>
    public int MaxQueuedBytes { get; init; } = ListenerSettings.Default.MaxQueuedBytes;

    /// <summary>The time that a new connection has to send its hello frame.</summary>
    public TimeSpan HelloTimeout { get; init; } = ListenerSettings.Default.HelloTimeout;

    /// <summary>A client that sends nothing for this long is disconnected. Clients ping every 30 s.</summary>
    public TimeSpan SilenceTimeout { get; init; } = ListenerSettings.Default.SilenceTimeout;

    /// <summary>A client that stops reading a response for this long is disconnected.</summary>
    public TimeSpan WriteTimeout { get; init; } = ListenerSettings.Default.WriteTimeout;

    /// <summary>Reads <c>petabridge.cmd</c>; keys that are absent keep the defaults above.</summary>
    public static PbmListenerOptions FromConfig(Config config)
    {
        var section = config.GetConfig("petabridge.cmd");
        var defaults = new PbmListenerOptions();
        return section.IsNullOrEmpty()
            ? defaults
            : new PbmListenerOptions
            {
                Host = section.GetString("host", defaults.Host),
                Port = section.HasPath("port") ? section.Whole("port", "petabridge.cmd") : defaults.Port,
                Token = section.GetString("token", defaults.Token),
            };
    }

    /// <summary>Validates the settings.</summary>
    /// <returns>An error message, or null if they are valid.</returns>
    public string? Validate()
    {
        if (Port is < 0 or > 65535)
            return $"petabridge.cmd.port must be from 0 to 65535, not {Port}";
        if (!TryGetAddress(out var address))
            return $"petabridge.cmd.host must be an IP address or localhost, not '{Host}'";
        return Accepted.IsEmpty && !IPAddress.IsLoopback(address)
            ? $"petabridge.cmd.host = {Host} is reachable from other machines: set petabridge.cmd.token, or listen on 127.0.0.1"
            : null;
    }

    /// <summary>The endpoint to listen on. Call <see cref="Validate"/> first.</summary>
    public IPEndPoint EndPoint =>
        TryGetAddress(out var address) ? new IPEndPoint(address, Port) : throw new InvalidOperationException(Validate());

    internal ListenerSettings ToListenerSettings() => new()
    {
        AcceptsToken = Accepted.Accept,
        OnRevoked = Accepted.OnRevoked,
        RequiresTls = Certificate is not null,
        NameKindOf = NameKinds.Of,
        MaxClients = MaxClients,
        MaxLineBytes = MaxLineBytes,
        MaxAnswerBytes = MaxAnswerBytes,
        MaxQueuedBytes = MaxQueuedBytes,
        HelloTimeout = HelloTimeout,
        SilenceTimeout = SilenceTimeout,
        WriteTimeout = WriteTimeout,
    };

    private bool TryGetAddress(out IPAddress address)
    {
        var ip = HostAddress.ParseHost(Host)?.Ip;
        address = ip ?? IPAddress.None;
        return ip is not null;
    }

    /// <summary>The settings without the token, which must not reach a log.</summary>
    public override string ToString() => $"{Host}:{Port}{(!Accepted.IsEmpty ? " (token required)" : "")}";
}
