using System.Collections;
using System.Globalization;
using ActorDist.Cluster.Registers.Bootstrap;
using ActorDist.Core;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>
/// Layers the settings in rising priority: actordist.conf, a profile, the node's file, the environment, the command line. Files that use
/// HOCON includes or substitutions are rejected: in this library version, includes throw and substitutions overflow the stack.
/// </summary>
internal static class HoconLayers
{
    /// <summary>The profiles that ship beside actordist.conf.</summary>
    public static readonly IReadOnlyList<string> Profiles = ["demo", "production", "lab", Stage, Debug];

    /// <summary>The directory of the bundled HOCON files.</summary>
    internal static readonly string Shipped = Path.Combine(AppContext.BaseDirectory, "hocon");

    private const string Stage = "stage";
    private const string Debug = "debug";

    /// <summary>
    /// Settings that hold paths. In a node's settings file they are relative to that file, so that its folder can be moved.
    /// </summary>
    private static readonly string[] Paths =
    [
        "actordist.node.data", "actordist.token-file", "actordist.tls.certificate", "actordist.tls.certificate-key", "actordist.tls.authority",
        "actordist.http.certificate", "actordist.http.certificate-key", "akka.remote.dot-netty.tcp.ssl.certificate.path",
        "actordist.autoscale.cloud.openstack.cacert", "actordist.node.bootstrap-permit",
    ];

    private static readonly string[] OpenStackSelectors =
        ["actordist.autoscale.cloud.openstack.cloud", "actordist.autoscale.cloud.openstack.auth-url"];

    private const string EnvironmentPrefix = "ACTORDIST__";
    private const string TokenVariable = "ACTORDIST_TOKEN";
    private const string TokenFile = "actordist.token-file";

    /// <summary>The settings of a node.</summary>
    /// <param name="folder">Where the HOCON files are.</param>
    /// <param name="options">The command line.</param>
    /// <param name="environment">The environment's variables.</param>
    /// <exception cref="SettingException">A file cannot be read, or a setting is unknown or malformed.</exception>
    public static Config Load(string folder, NodeOptions options, IDictionary environment)
    {
        if (!Profiles.Contains(options.Profile, StringComparer.Ordinal))
        {
            throw new SettingException($"--profile must be one of {string.Join(", ", Profiles)}; it is '{options.Profile}'.");
        }

        // These two profiles change the downing rules of another.
        string[] files = options.Profile switch
        {
            Stage => ["lab.conf", "stage.conf"],
            Debug => ["demo.conf", "debug.conf"],
            _ => [options.Profile + ".conf"],
        };
        var settings = Layer(folder, files, options, environment);
        return OpenStackSelectors.Any(path => settings.GetString(path) is { Length: > 0 })
            ? Layer(folder, [.. files, "openstack.conf"], options, environment)
            : settings;
    }

    private static Config Layer(string folder, string[] files, NodeOptions options, IDictionary environment)
    {
        var defaults = ReadFile(Path.Combine(folder, "actordist.conf"));
        var known = new KnownSettings(defaults);
        var settings = defaults;
        foreach (var file in files)
        {
            var profile = ReadFile(Path.Combine(folder, file));
            known.Check(profile, file);
            settings = profile.WithFallback(settings);
        }

        foreach (var (source, layer) in GivenLayers(options, environment))
        {
            known.Check(layer, source);
            settings = layer.WithFallback(settings);
        }

        known.CheckWithAkka(settings);
        return settings;
    }

    /// <summary>Only the settings that the user gave, without the defaults and the profile.</summary>
    /// <exception cref="SettingException">The node's file cannot be read, or a setting is malformed.</exception>
    internal static Config Given(NodeOptions options, IDictionary environment) =>
        GivenLayers(options, environment).Aggregate(Config.Empty, (below, layer) => layer.Settings.WithFallback(below));

    private static List<(string Source, Config Settings)> GivenLayers(NodeOptions options, IDictionary environment)
    {
        var layers = ReadLayers(options, environment).ToList();
        var tokenFile = layers.Select(layer => layer.Settings).LastOrDefault(layer => layer.HasPath(TokenFile))?.GetString(TokenFile);

        // An operator exports the variable for pbm. If a node in that shell accepted it, no edit of the file could retire that token.
        if (!string.IsNullOrEmpty(tokenFile))
            layers.RemoveAll(layer => layer.Source is TokenVariable);
        return layers;
    }

    private static IEnumerable<(string Source, Config Settings)> ReadLayers(NodeOptions options, IDictionary environment)
    {
        if ((options.Config ?? environment["ACTORDIST_CONFIG"] as string) is { Length: > 0 } file)
            yield return (file, ReadOwn(file));

        foreach (var (source, path, value) in FromEnvironment(environment).Concat(FromOptions(options)))
            yield return (source, Parse($"{path} = {(string.IsNullOrWhiteSpace(value) ? Quote("") : value)}", source));
    }

    /// <summary>A node's own settings file.</summary>
    /// <exception cref="SettingException">It cannot be read.</exception>
    internal static Config ReadOwn(string path)
    {
        var (file, folder) = (ReadFile(path), Path.GetDirectoryName(Path.GetFullPath(path))!);
        return Paths
            .Where(setting => file.HasPath(setting) && file.GetString(setting) is { Length: > 0 } relative && !Path.IsPathRooted(relative))
            .Where(setting => setting is not BootstrapPermit.Setting || file.GetString(setting) is not BootstrapPermit.Auto)
            .Aggregate(file, (layers, setting) => Parse($"{setting} = {Quote(Path.Combine(folder, file.GetString(setting)))}", path).WithFallback(layers));
    }

    /// <summary>A settings file with its paths as written.</summary>
    internal static Config ReadFile(string path)
    {
        try
        {
            var text = PlainText.Decode(File.ReadAllBytes(path)).Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
            return Parse(text, path, isFile: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new SettingException($"Cannot read the settings file {path}: {e.Message}");
        }
    }

    private static Config Parse(string text, string source, bool isFile = false) =>
        ConfigurationFactory.ParseString(HoconSyntax.Normalize(text, source, isFile));

    /// <summary>
    /// Maps ACTORDIST__AKKA__CLUSTER__GOSSIP_INTERVAL to akka.cluster.gossip-interval. ACTORDIST_TOKEN sets both the HTTP and pbm tokens.
    /// </summary>
    private static IEnumerable<(string Source, string Path, string Value)> FromEnvironment(IDictionary environment)
    {
        if (environment[TokenVariable] is string { Length: > 0 } token)
        {
            yield return (TokenVariable, "actordist.http.token", Quote(token));
            yield return (TokenVariable, "petabridge.cmd.token", Quote(token));
        }

        foreach (var name in environment.Keys.Cast<string>().Order(StringComparer.Ordinal))
        {
            if (name.StartsWith(EnvironmentPrefix, StringComparison.Ordinal) && environment[name] is string value)
            {
                var path = name[EnvironmentPrefix.Length..].ToLowerInvariant()
                    .Replace("__", ".", StringComparison.Ordinal).Replace('_', '-');
                yield return (name, path, value);
            }
        }
    }

    private static IEnumerable<(string Source, string Path, string Value)> FromOptions(NodeOptions options)
    {
        (string Option, string Path, string? Value)[] given =
        [
            ("--name", "actordist.node.name", options.Name is null ? null : Quote(options.Name)),
            ("--data", "actordist.node.data", options.Data is null ? null : Quote(options.Data)),
            ("--clock-skew", "actordist.clock.skew", options.ClockSkew is null ? null : Quote(options.ClockSkew)),
            ("--replicas", "actordist.node.replicas", Number(options.Replicas)),
            ("--discovery", "actordist.discovery", options.Discovery is null ? null : Quote(options.Discovery)),
            ("--host", "akka.remote.dot-netty.tcp.hostname", options.Host is null ? null : Quote(options.Host)),
            ("--host", "akka.remote.dot-netty.tcp.public-hostname", options.Host is null ? null : Quote(options.Host)),
            ("--bind", "akka.remote.dot-netty.tcp.hostname", options.Bind is null ? null : Quote(options.Bind)),
            ("--port", "akka.remote.dot-netty.tcp.port", Number(options.Port)),
            ("--http", "actordist.http.port", Number(options.Http)),
            ("--http2", "actordist.http.http2-port", Number(options.Http2)),
            ("--pbm", "petabridge.cmd.port", Number(options.Pbm)),
        ];
        foreach (var (option, path, value) in given)
        {
            if (value is not null)
            {
                yield return (option, path, value);
            }
        }

        foreach (var setting in options.Overrides)
        {
            var split = setting.IndexOf('=', StringComparison.Ordinal);
            if (split <= 0)
            {
                throw new SettingException($"--set takes path=value; got '{setting}'.");
            }

            yield return ($"--set {setting[..split]}", setting[..split].Trim(), setting[(split + 1)..].Trim());
        }
    }

    private static string? Number(int? value) => value?.ToString(CultureInfo.InvariantCulture);

    /// <summary>A value as a HOCON string.</summary>
    internal static string Quote(string value) =>
        "\"" + value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal) + "\"";
}
