using System.Collections;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Cloud.OpenStack;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud.OpenStack;

/// <summary>Reads clouds.yaml and openrc variables in the forms that OpenStack users already have.</summary>
public sealed class OpenStackSettingsTests : IDisposable
{
    private const string Clouds = """
        # openstack application credential create actordist
        clouds:
          defaults: &defaults
            region_name: RegionOne
          shop:
            <<: *defaults
            auth_type: "v3applicationcredential"
            auth:
              auth_url: https://keystone.shop.example:5000
              application_credential_id: 423f19a4
              application_credential_secret: "rEaqvJka48mpv"
            interface: "public"
            identity_api_version: 3
          old:
            auth:
              auth_url: https://old.example/identity/v2.0/
              username: ada
              password: 'it''s'
              tenant_name: shop
            endpoint_type: internalURL
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-clouds-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    public static TheoryData<string, byte[]> Variants()
    {
        var spaced = "\n\n" + Clouds.Replace("\n", "  \n\n", StringComparison.Ordinal) + "\n\n";
        return new TheoryData<string, byte[]>
        {
            { "as it is", Encoding.UTF8.GetBytes(Clouds) },
            { "a byte order mark", [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(Clouds)] },
            { "UTF-16", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Clouds)] },
            { "Windows", Encoding.UTF8.GetBytes(Clouds.ReplaceLineEndings("\r\n")) },
            { "blank lines and spaces at the end", Encoding.UTF8.GetBytes(spaced) },
            { "the start of a document", Encoding.UTF8.GetBytes("---\n" + Clouds + "\n...\n") },
            { "names in capitals", Encoding.UTF8.GetBytes(Clouds.Replace("region_name", "REGION_NAME", StringComparison.Ordinal)) },
        };
    }

    [Theory]
    [MemberData(nameof(Variants), DisableDiscoveryEnumeration = true)]
    public void A_cloud_of_clouds_yaml_is_read_however_the_file_was_saved(string _, byte[] content)
    {
        var settings = Read("cloud = shop", Write("clouds.yaml", content))!;
        Assert.Equal(new Uri("https://keystone.shop.example:5000/v3/"), settings.AuthUrl);
        Assert.Equal(("RegionOne", "public", "2.69"), (settings.Region, settings.Interface, settings.Microversion));
    }

    [Fact]
    public void Legacy_setting_names_and_auth_urls_are_still_understood()
    {
        var settings = Read("cloud = old, region-name = north", Write("clouds.yaml", Encoding.UTF8.GetBytes(Clouds)))!;
        Assert.Equal(new Uri("https://old.example/identity/v3/"), settings.AuthUrl);
        Assert.Equal(("north", "internal"), (settings.Region, settings.Interface));
    }

    [Fact]
    public void The_variables_of_an_openrc_file_describe_a_cloud()
    {
        Hashtable environment = new()
        {
            ["OS_AUTH_URL"] = "https://keystone.example/v3/",
            ["OS_USERNAME"] = "ada",
            ["OS_PASSWORD"] = "p",
            ["OS_PROJECT_NAME"] = "shop",
            ["OS_REGION_NAME"] = "north",
            ["OS_PROJECT_ID"] = "",
            ["OS_INTERFACE"] = "admin",
        };
        var settings = Read("cloud = envvars", environment)!;
        Assert.Equal((new Uri("https://keystone.example/v3/"), "north", "admin"), (settings.AuthUrl, settings.Region, settings.Interface));
        Assert.Null(Read("cloud = \"\", auth-url = \"\"", environment));
    }

    [Theory]
    [InlineData("cloud = none", "has no cloud none; it has defaults, shop, old")]
    [InlineData("cloud = old, auth-url = \"http://keystone.example\"", "https")]
    [InlineData("cloud = shop, application-credential-id = \"\", compute-default-microversion = 2.1", "2.69 or higher")]
    [InlineData("auth-url = \"https://keystone.example\", username = ada, password = hush", "there is no project_name")]
    [InlineData("auth-url = \"https://keystone.example\", application-credential-secret = hush", "application_credential_id")]
    [InlineData("cloud = shop, cacert = /no/such/file.pem", "/no/such/file.pem")]
    public void An_invalid_setting_is_named_without_revealing_secrets(string settings, string expected)
    {
        var environment = Write("clouds.yaml", Encoding.UTF8.GetBytes(Clouds));
        var message = Assert.Throws<ConfigurationException>(() => Read(settings, environment)).Message;
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", message, StringComparison.Ordinal);
        Assert.DoesNotContain("rEaqvJka48mpv", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("clouds:\n\tshop:\n\t\tauth_url: x\n", "tab as indentation")]
    [InlineData("clouds: [shop]\n", "has no cloud shop; it has none")]
    [InlineData("", "has no cloud shop; it has none")]
    public void A_malformed_or_empty_file_is_named_in_the_error(string content, string expected)
    {
        var environment = Write("clouds.yaml", Encoding.UTF8.GetBytes(content));
        var message = Assert.Throws<ConfigurationException>(() => Read("cloud = shop", environment)).Message;
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.Contains("clouds.yaml", message, StringComparison.Ordinal);
    }

    [Fact]
    public void Configuring_two_clouds_is_rejected()
    {
        var both = ConfigurationFactory.ParseString(
            """
            actordist.autoscale.cloud {
              url = "http://127.0.0.1:1", timeout = 5s, max-connections = 1
              openstack { auth-url = "https://keystone.example", application-credential-id = 1, application-credential-secret = s }
            }
            """);
        Assert.Contains("one of them", Assert.Throws<ConfigurationException>(() => CloudSettings.From(both)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("domain_name: Shops", "name=Shops", "name=Shops")]
    [InlineData("domain_id: d1, user_domain_name: Staff", "name=Staff", "id=d1")]
    [InlineData("default_domain: d2", "id=d2", "id=d2")]
    [InlineData("user_domain_id: null, project_id: ~, user_id: , cacert: NULL, domain_name: 'null'", "name=null", "name=null")]
    public void Domains_and_nulls_are_read_as_openstacksdk_reads_them(string keys, string user, string project)
    {
        var auth = Shop(keys).Credentials.Question()["auth"]!;
        Assert.Equal((user, project), (Domain(auth["identity"]!["password"]!["user"]!), Domain(auth["scope"]!["project"]!)));

        static string Domain(JsonNode owner) => owner["domain"]!.AsObject().Select(field => $"{field.Key}={field.Value}").Single();
    }

    [Theory]
    [InlineData("regions: [north, south]", "", "north public ")]
    [InlineData("regions: [north, south], region_name: south", "", "south public ")]
    [InlineData("region_name: 'north,south'", "", "north public ")]
    [InlineData("regions: [north, {name: south, values: {interface: internal}}]", "region-name = south", "south internal ")]
    [InlineData("interface: admin, compute_interface: internal, compute_region_name: east", "", "east internal ")]
    [InlineData("compute_interface: internal", "interface = admin", " admin ")]
    [InlineData("interface: Internal", "", " internal ")]
    [InlineData("<<: {region_name: north, interface: admin}, region_name: south", "", "south admin ")]
    [InlineData("region_name: n, compute_endpoint_override: 'https://{region_name}.example'", "", "n public https://n.example/v2.1/")]
    public void The_region_and_endpoint_are_chosen(string keys, string own, string expected)
    {
        var settings = Shop(keys, own);
        Assert.Equal(expected, $"{settings.Region} {settings.Interface} {settings.ComputeEndpoint}");
    }

    [Theory]
    [InlineData("cert: client.pem", "'cert' is not supported")]
    [InlineData("trust_id: t", "'trust_id' is not supported")]
    [InlineData("verify: FALSE", "'verify: false'")]
    [InlineData("interface: internal.", "interface must be public, internal or admin")]
    [InlineData("regions: north", "'regions' must be a list")]
    [InlineData("regions: [north], region_name: south", "Choose one of north")]
    [InlineData("interface: [internal, public]", "'interface' of the cloud shop must be a single value")]
    [InlineData("compute_endpoint_override: 'http://nova.example'", "compute_endpoint_override must be an https")]
    [InlineData("compute_endpoint_override: 'https://nova.example/%(project_id)s'", "placeholder")]
    [InlineData("password: *hush ", "Quote a value")]
    public void An_unsupported_key_is_named(string keys, string expected)
    {
        var message = Assert.Throws<ConfigurationException>(() => Shop(keys)).ToString();
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_tilde_is_the_home_directory() => Assert.Contains(
        Path.Combine(_folder, "ca.pem"), Assert.Throws<ConfigurationException>(() => Shop("cacert: ~/ca.pem")).Message, StringComparison.Ordinal);

    [Fact]
    public void A_profile_comes_from_clouds_public_yaml()
    {
        var environment = Write("clouds.yaml", [.. "clouds: {shop: {profile: acme, auth: {username: a, password: p, project_id: 1}}}"u8]);
        var missing = Assert.Throws<ConfigurationException>(() => Read("cloud = shop", environment));
        Assert.Contains("profile 'acme'", missing.Message, StringComparison.Ordinal);

        Directory.CreateDirectory(Path.Combine(_folder, ".config", "openstack"));
        Write(
            ".config/openstack/clouds-public.yaml",
            [.. "public-clouds: {acme: {regions: [north], auth: {auth_url: 'https://{region_name}.example'}}}"u8]);
        Assert.Equal(new Uri("https://north.example/v3/"), Read("cloud = shop", environment)!.AuthUrl);
    }

    private OpenStackSettings Shop(string keys, string own = "")
    {
        const string Auth = "auth: {auth_url: 'https://keystone.example', username: ada, password: p, project_name: shop}";
        return Read($"cloud = shop\n{own}", Write("clouds.yaml", Encoding.UTF8.GetBytes($"clouds:\n  shop: {{{Auth}, {keys}}}")))!;
    }

    private static OpenStackSettings? Read(string settings, Hashtable environment) =>
        OpenStackSettings.From(ConfigurationFactory.ParseString($"openstack {{ {settings} }}"), environment);

    private Hashtable Write(string name, byte[] content)
    {
        var file = Path.Combine(_folder, name);
        File.WriteAllBytes(file, content);
        return new Hashtable { ["OS_CLIENT_CONFIG_FILE"] = file, ["HOME"] = _folder };
    }
}
