using System.Collections;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;
using Akka.Configuration;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// The settings under <c>actordist.autoscale.cloud.openstack</c>. This is not a record, because the generated ToString could print a
/// secret.
/// </summary>
internal sealed class OpenStackSettings
{
    private const string Section = "actordist.autoscale.cloud.openstack";

    /// <summary>From microversion 2.69, listings include the servers of a cell that is down. Earlier versions omit them.</summary>
    private const int LeastMicroversion = 69;

    /// <summary>Ignoring one of these would log in differently from openstacksdk, or reach another service.</summary>
    private static readonly string[] Unsupported = ["cert", "key", "trust_id", "system_scope", "passcode", "compute_service_name"];

    private OpenStackSettings(Uri authUrl, KeystoneCredentials credentials)
    {
        AuthUrl = authUrl;
        Credentials = credentials;
    }

    /// <summary>Keystone's address, with its version.</summary>
    public Uri AuthUrl { get; }

    /// <summary>The region. May be empty if the cloud has only one.</summary>
    public string Region { get; private init; } = "";

    /// <summary>The compute endpoint to use: public, internal or admin.</summary>
    public string Interface { get; private init; } = "";

    /// <summary>The version of the compute API.</summary>
    public string Microversion { get; private init; } = "";

    /// <summary>The CAs trusted for the cloud's certificates, or null to use the system trust store.</summary>
    public X509Certificate2Collection? Authorities { get; private init; }

    /// <summary>Nova's address, if it overrides the service catalog.</summary>
    internal Uri? ComputeEndpoint { get; private init; }

    internal KeystoneCredentials Credentials { get; }

    /// <summary>Reads the settings and merges in the named cloud from clouds.yaml or the environment.</summary>
    /// <param name="cloud">The parent of the <c>openstack</c> section.</param>
    /// <param name="environment">The environment variables.</param>
    /// <returns>Null if neither a cloud name nor a Keystone URL is set.</returns>
    /// <exception cref="ConfigurationException">A setting is invalid. The message contains no secret.</exception>
    public static OpenStackSettings? From(Config cloud, IDictionary environment)
    {
        ArgumentNullException.ThrowIfNull(cloud);
        if (cloud.GetConfig("openstack") is not { } section)
            return null;
        var own = section.AsEnumerable()
            .Select(item => (Name: OpenStackNames.Usual(item.Key), Value: section.GetString(item.Key)))
            .Where(item => item.Value.Length > 0)
            .ToDictionary(item => item.Name, item => item.Value, StringComparer.Ordinal);
        var name = own.GetValueOrDefault("cloud", "");
        if (name.Length == 0 && !own.ContainsKey("auth_url"))
            return null;
        var names = name switch
        {
            "" => [],
            OpenStackNames.Variables => OpenStackNames.OfVariables(environment),
            _ => new CloudsFile(environment).Read(name, own.GetValueOrDefault("region_name")),
        };
        foreach (var key in (string[])["region_name", "interface"])
        {
            if (names.GetValueOrDefault($"compute_{key}") is { Length: > 0 } specific)
                names[key] = specific;
        }

        foreach (var (key, value) in own)
            names[key] = value;
        if (names.GetValueOrDefault("cacert") is ['~', '/' or '\\', .. var inHome])
            names["cacert"] = Path.Combine(CloudsFile.Home(environment), inHome);
        return Of(names, name.Length > 0 ? $"OpenStack cloud {name}" : Section);
    }

    /// <summary>Whether it is safe to send credentials to the address: HTTPS, or HTTP on loopback.</summary>
    internal static bool KeepsSecrets(Uri address) => address.Scheme is "https" || (address.Scheme is "http" && address.IsLoopback);

    private static OpenStackSettings Of(Dictionary<string, string> names, string source)
    {
        string Text(string name) => names.GetValueOrDefault(name, "");
        var unsupported = Text("compute_service_type") is "" or "compute"
            ? Array.Find(Unsupported, key => Text(key).Length > 0)
            : "compute_service_type";
        if (unsupported is not null)
            throw new ConfigurationException($"{source}: the key '{unsupported}' is not supported. Use a cloud entry without it.");
        if (Text("auth_url").Length == 0 && Text("profile") is { Length: > 0 } profile)
        {
            throw new ConfigurationException(
                $"{source}: profile '{profile}' gives no auth_url. The profiles built into openstacksdk are not supported. "
                + "Set auth_url, or define the profile in clouds-public.yaml.");
        }

        if (Text("verify").ToLowerInvariant() is "false" or "no" or "off"
            || Text("insecure").ToLowerInvariant() is "true" or "yes" or "on" or "1")
        {
            throw new ConfigurationException($"{source}: 'verify: false' and 'insecure' are not supported. Set cacert to the cloud's CA.");
        }

        // Old openrc files name the v2.0 API, which Keystone has removed. v3 has the same base URL.
        var address = new Uri(AddressOf("auth_url", names, source).AbsoluteUri.Replace("/v2.0", "", StringComparison.Ordinal));
        return new OpenStackSettings(Versioned(address, "v3"), KeystoneCredentials.Of(names, source))
        {
            ComputeEndpoint = Text("compute_endpoint_override").Length > 0
                ? Versioned(AddressOf("compute_endpoint_override", names, source), ServiceCatalog.Version)
                : null,
            Region = Text("region_name"),
            Interface = InterfaceOf(Text("interface"), source),
            Microversion = MicroversionOf(Text("compute_default_microversion"), source),
            Authorities = Text("cacert") is { Length: > 0 } file ? AuthoritiesOf(file, source) : null,
        };
    }

    /// <summary>Appends the API version unless the address has one. Catalogs and openrc files use both forms.</summary>
    internal static Uri Versioned(Uri address, string version) =>
        Array.Exists(address.Segments, segment => segment is ['v', >= '0' and <= '9', ..]) ? address : new Uri(address, version + "/");

    /// <summary>Reads an address, and fills in placeholders such as <c>{region_name}</c> and <c>%(project_id)s</c>.</summary>
    private static Uri AddressOf(string key, Dictionary<string, string> names, string source)
    {
        var text = names.GetValueOrDefault(key, "").Trim();
        foreach (var name in ((string[])["region_name", "project_id"]).Where(names.ContainsKey))
        {
            text = text.Replace($"{{{name}}}", names[name], StringComparison.Ordinal)
                .Replace($"%({name})s", names[name], StringComparison.Ordinal);
        }

        if (text.Contains('{', StringComparison.Ordinal) || text.Contains("%(", StringComparison.Ordinal))
            throw new ConfigurationException($"{source}: {key} '{text}' has a placeholder without a value. Write the full address.");
        return Uri.TryCreate(text.TrimEnd('/') + "/", UriKind.Absolute, out var address) && KeepsSecrets(address)
            ? address
            : throw new ConfigurationException($"{source}: {key} must be an https address, or http on loopback; it is '{text}'.");
    }

    private static string InterfaceOf(string text, string source) => text.ToLowerInvariant() switch
    {
        "" or "public" or "publicurl" => "public",
        "internal" or "internalurl" => "internal",
        "admin" or "adminurl" => "admin",
        _ => throw new ConfigurationException($"{source}: interface must be public, internal or admin; it is '{text}'."),
    };

    private static string MicroversionOf(string text, string source) =>
        text.Length == 0 ? $"2.{LeastMicroversion}"
        : text.Split('.') is ["2", var minor] && int.TryParse(minor, out var number) && number >= LeastMicroversion ? text
        : throw new ConfigurationException($"{source}: compute_default_microversion must be 2.{LeastMicroversion} or higher; it is '{text}'.");

    private static X509Certificate2Collection AuthoritiesOf(string file, string source)
    {
        try
        {
            return CertificateReader.ReadAll(File.ReadAllBytes(file));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or System.Security.Cryptography.CryptographicException)
        {
            throw new ConfigurationException($"{source}: cacert {file} cannot be read: {e.Message}", e);
        }
    }
}
