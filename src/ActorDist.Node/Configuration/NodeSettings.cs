using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Tls;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The validated settings of the node process.</summary>
internal sealed partial record NodeSettings
{
    /// <summary>The full configuration, from which components read their own sections.</summary>
    public required Config Config { get; init; }

    /// <summary>The node's name.</summary>
    public required string Name { get; init; }

    /// <summary>The data directory.</summary>
    public required string Data { get; init; }

    /// <summary>How this node and its peers reach each other.</summary>
    public required PeerSettings Peers { get; init; }

    /// <summary>The wall clock, which can be skewed for experiments.</summary>
    public NodeClock Clock { get; init; } = new();

    /// <summary>Where HTTP listens.</summary>
    public required IPEndPoint Http { get; init; }

    /// <summary>Where HTTP/2 without TLS listens, at the same address.</summary>
    public required IPEndPoint Http2 { get; init; }

    /// <summary>The node's external URL behind a proxy, or null.</summary>
    public Uri? PublicUrl { get; init; }

    /// <summary>The guided tour's settings.</summary>
    public StageSettings Stage { get; init; } = new(false, null);

    /// <summary>The HTTPS certificate, reloaded when its files change. Null without TLS.</summary>
    public NodeCertificate? HttpTls { get; init; }

    /// <summary>The token required for HTTP requests, or empty.</summary>
    public required string HttpToken { get; init; }

    /// <summary>The tokens accepted for HTTP requests. They can be rotated at run time.</summary>
    public AccessTokens HttpTokens { get => field ?? AccessTokens.Of(HttpToken); init; }

    /// <summary>Whether HTTP reads require a token too.</summary>
    internal bool AuthenticatesReads => Config.Switch("actordist.http.authenticate-reads");

    /// <summary>Where the command host listens, and its limits.</summary>
    public required PbmListenerOptions Pbm { get; init; }

    /// <summary>The TLS certificates, by listener name.</summary>
    internal IReadOnlyDictionary<string, NodeCertificate> Certificates =>
        new (string Door, NodeCertificate? Certificate)[] { ("peers", Peers.Tls?.Certificate), ("http", HttpTls), ("pbm", Pbm.Certificate) }
            .Where(door => door.Certificate is not null)
            .ToDictionary(door => door.Door, door => door.Certificate!, StringComparer.Ordinal);

    /// <summary>Checks the settings that decide whether the node can start.</summary>
    /// <param name="config">All settings.</param>
    /// <param name="seeds">The command line's seeds.</param>
    /// <exception cref="SettingException">Names the setting and its limit.</exception>
    public static NodeSettings From(Config config, IReadOnlyList<string> seeds)
    {
        var name = config.GetString("actordist.node.name");
        if (!IsName(name))
        {
            throw new SettingException(name.Length == 0
                ? "The node has no name: give --name n1 (or set actordist.node.name)."
                : $"actordist.node.name must be 1 to 32 lower-case letters, digits or '-', starting with a letter; it is '{name}'.");
        }

        var data = config.GetString("actordist.node.data");
        var peers = PeerSettings.From(config, seeds);
        var http = HttpEndPoint(config, "actordist.http.port");
        return OnStage(new NodeSettings
        {
            Config = peers.Over(config),
            Name = name,
            Data = data.Length > 0
                ? Path.GetFullPath(data)
                : throw new SettingException("The node has no data directory: give --data DIR (or set actordist.node.data)."),
            Peers = peers,
            Clock = NodeClock.From(config),
            Http = http,
            Http2 = HttpEndPoint(config, "actordist.http.http2-port"),
            PublicUrl = GuardedPublicUrl(config),
            Stage = new StageSettings(config.Switch("actordist.stage.enabled"), Url(config, "actordist.stage.url")),
            HttpTls = CertificateSettings.OfListener(config, http.Address),
            HttpToken = config.GetString("actordist.http.token"),
            HttpTokens = Tokens(config, "actordist.http.token"),
            Pbm = Commands(config),
        });
    }

    /// <summary>Whether a string is a valid node name.</summary>
    internal static bool IsName(string name) => NameForm().IsMatch(name);

    /// <summary>Checks that all configured ports are free.</summary>
    /// <exception cref="SettingException">Names the port and its setting.</exception>
    public void CheckPorts() => new NodePorts(this).Check(running: null);

    /// <summary>Requires loopback listeners in the stage profile, because any client can then inject faults.</summary>
    private static NodeSettings OnStage(NodeSettings settings)
    {
        IPEndPoint[] listeners = [settings.Peers.Listen, settings.Http, settings.Pbm.EndPoint];
        if (!settings.Stage.Enabled || Array.Find(listeners, listener => !IPAddress.IsLoopback(listener.Address)) is not { } open)
            return settings;

        throw new SettingException(
            $"The stage profile lets any client inject faults, so listeners must be on loopback; {open} is not. Use another profile.");
    }

    private static IPEndPoint HttpEndPoint(Config config, string portSetting)
    {
        var endPoint = EndPoint(config, "actordist.http.host", portSetting, leastPort: 0);
        if (IPAddress.IsLoopback(endPoint.Address))
        {
            return endPoint;
        }

        if (Tokens(config, "actordist.http.token").IsEmpty)
        {
            throw new SettingException(
                $"actordist.http.host is {endPoint.Address}, which is not loopback: set a token (actordist.token-file, or ACTORDIST_TOKEN in the environment) first.");
        }

        return config.GetString("actordist.http.certificate").Length > 0 || config.GetString("actordist.tls.certificate").Length > 0
            ? endPoint
            : throw new SettingException(
                $"actordist.http.host is {endPoint.Address}, which is not loopback: the token would be sent unencrypted. "
                + "Set actordist.tls.certificate, or actordist.http.certificate for HTTP alone, and its key, PEM files (actordist init makes them).");
    }

    private static Uri? GuardedPublicUrl(Config config)
    {
        var url = Url(config, "actordist.http.public-url");
        if (url is null || !Tokens(config, "actordist.http.token").IsEmpty)
            return url;

        throw new SettingException(
            $"actordist.http.public-url is {url}, but a node without a token serves only this machine. "
            + "Set actordist.token-file or ACTORDIST_TOKEN.");
    }

    private static Uri? Url(Config config, string setting)
    {
        var text = config.GetString(setting);
        return text.Length == 0 ? null
            : Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" && url.PathAndQuery is "/"
                ? url
                : throw new SettingException($"{setting} must be a URL without a path, such as https://scaling.example; it is '{text}'.");
    }

    private static PbmListenerOptions Commands(Config config)
    {
        var options = PbmListenerOptions.FromConfig(config) with { Tokens = Tokens(config, "petabridge.cmd.token") };
        if (options.Validate() is { } error)
        {
            throw new SettingException(error + ".");
        }

        var address = options.EndPoint.Address;
        return options with
        {
            Certificate = CertificateSettings.OfListener(config, address) ?? (IPAddress.IsLoopback(address)
                ? null
                : throw new SettingException(
                    $"petabridge.cmd.host is {address}, which is not loopback: the token would be sent unencrypted. "
                    + "Set actordist.tls.certificate and its key, PEM files (actordist init makes them).")),
        };
    }

    private static AccessTokens Tokens(Config config, string setting) =>
        AccessTokens.Open(config.GetString(setting), config.GetString("actordist.token-file"), TimeProvider.System);

    private static IPEndPoint EndPoint(Config config, string hostSetting, string portSetting, int leastPort)
    {
        var host = config.GetString(hostSetting);
        if (HostAddress.ParseHost(host)?.Ip is not { } address)
        {
            throw new SettingException($"{hostSetting} must be an IP address or localhost; it is '{host}'.");
        }

        return new IPEndPoint(address, Port(config, portSetting, leastPort));
    }

    internal static int Port(Config config, string setting, int least)
    {
        var text = config.GetString(setting);
        return int.TryParse(text, CultureInfo.InvariantCulture, out var port) && port >= least && port <= IPEndPoint.MaxPort
            ? port
            : throw new SettingException($"{setting} must be from {least} to {IPEndPoint.MaxPort}; it is '{text}'.");
    }

    [GeneratedRegex(@"\A[a-z][a-z0-9-]{0,31}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NameForm();
}
