using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.OpenStack;

/// <summary>Keystone and Nova on free loopback ports, with the project <c>shop</c> and one ordinary member.</summary>
internal sealed class RealOpenStack : IDisposable
{
    private static readonly string Packages = Path.Combine(Script.Root, "artifacts/openstack");

    private readonly TemporaryDirectory _folder = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero });
    private readonly Uri _nova = new($"http://127.0.0.1:{FreePorts.Next()}/v2.1/");
    private readonly List<Script> _services = [];
    private string _admin = "";
    private string _member = "";
    private string _credentials = "";

    public Uri Keystone { get; } = new($"http://127.0.0.1:{FreePorts.Next()}/v3/");

    public string Folder => _folder.Path;

    public void Dispose()
    {
        _services.ForEach(service => service.Dispose());
        foreach (var log in Directory.GetFiles(Folder, "*.log"))
            TestContext.Current.TestOutputHelper?.WriteLine($"--- {log}\n{string.Join('\n', File.ReadLines(log).TakeLast(30))}");
        _http.Dispose();
        _folder.Dispose();
    }

    public async Task StartAsync()
    {
        Assert.True(Directory.Exists(Packages), "Keystone and Nova are missing. Run ./scripts/dev/install-test-tools.sh --openstack.");
        var libraries = string.Join(':', Directory.GetDirectories($"{Packages}/usr/lib", "*-linux-gnu")
            .SelectMany(folder => (string[])[folder, $"{folder}/blas", $"{folder}/lapack"]));
        foreach (var name in (string[])["keystone", "nova"])
        {
            // An empty environment keeps the developer's own cloud and proxy out of the test.
            _services.Add(Script.Start(
                "/usr/bin/env", Folder, "-i", "PATH=/usr/bin:/bin", $"HOME={Folder}", $"TMPDIR={Folder}", $"LD_LIBRARY_PATH={libraries}",
                "/usr/bin/python3", $"{Script.Root}/tests/ActorDist.SystemTests/OpenStack/services.py",
                name, Packages, Folder, $"{Keystone.Port}", $"{_nova.Port}"));
        }

        await WaitForAsync(Keystone);
        _admin = await LogInAsync("admin");
        var project = await AddAsync("project", new { name = "shop", domain_id = "default" });
        var user = await AddAsync("user", new { name = "shop", domain_id = "default", password = "test" });
        var role = (await SendAsync("GET", new Uri(Keystone, "roles?name=member"), _admin))["roles"]![0]!["id"];
        await SendAsync("PUT", new Uri(Keystone, $"projects/{project}/users/{user}/roles/{role}"), _admin);
        var service = await AddAsync("service", new { type = "compute", name = "nova" });
        await AddAsync("endpoint", new { service_id = service, @interface = "public", region_id = "RegionOne", url = _nova });
        (_member, _credentials) = (await LogInAsync("shop"), $"users/{user}/application_credentials");
        await WaitForAsync(_nova);
    }

    public async Task<JsonNode> CreateCredentialAsync()
    {
        var created = await SendAsync("POST", new Uri(Keystone, _credentials), _member, """{"application_credential":{"name":"a"}}""");
        return created["application_credential"]!;
    }

    public Task RevokeAsync(JsonNode credential) => SendAsync("DELETE", new Uri(Keystone, $"{_credentials}/{credential["id"]}"), _member);

    /// <summary>Calls Nova as its administrator.</summary>
    public Task NovaAsync(string method, string route, string? body = null) => SendAsync(method, new Uri(_nova, route), _admin, body);

    /// <summary>The status of each of the project's servers, by ID.</summary>
    public async Task<Dictionary<string, string>> ServersAsync()
    {
        var (servers, route) = (new Dictionary<string, string>(), "servers/detail");
        while ((await SendAsync("GET", new Uri(_nova, route), _member))["servers"] is JsonArray { Count: > 0 } page)
        {
            foreach (var server in page)
                servers[$"{server!["id"]}"] = $"{server["status"]}";
            var next = $"servers/detail?marker={page[^1]!["id"]}";
            Assert.True(servers.Count < 100 && !string.Equals(route, next, StringComparison.Ordinal), "Nova's listing does not end.");
            route = next;
        }

        return servers;
    }

    private Task WaitForAsync(Uri address) => Eventually.HoldsAsync(
        async () =>
        {
            if (_services.Find(service => service.HasEnded) is { } ended)
                Assert.Fail($"{await ended.EndAsync()}");
            using var reply = await _http.GetAsync(address, TestContext.Current.CancellationToken);
            return true;
        },
        $"{address} answers",
        TimeSpan.FromMinutes(5));

    private async Task<string> AddAsync(string kind, object fields)
    {
        var added = await SendAsync("POST", new Uri(Keystone, $"{kind}s"), _admin, $"{{\"{kind}\":{JsonSerializer.Serialize(fields)}}}");
        return $"{added[kind]!["id"]}";
    }

    private async Task<string> LogInAsync(string name)
    {
        var domain = new { id = "default" };
        var identity = new { methods = (string[])["password"], password = new { user = new { name, domain, password = "test" } } };
        var body = JsonSerializer.Serialize(new { auth = new { identity, scope = new { project = new { name, domain } } } });
        return $"{await SendAsync("POST", new Uri(Keystone, "auth/tokens"), token: null, body)}";
    }

    /// <summary>Returns the body, or the token of a login.</summary>
    private async Task<JsonNode> SendAsync(string method, Uri address, string? token, string? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), address);
        request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");
        request.Headers.Add("OpenStack-API-Version", "compute 2.69");
        if (token is not null)
            request.Headers.Add("X-Auth-Token", token);
        using var reply = await _http.SendAsync(request, TestContext.Current.CancellationToken);
        var text = await reply.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(reply.IsSuccessStatusCode, $"{method} {address}: {text}");
        return token is null ? reply.Headers.GetValues("X-Subject-Token").Single() : JsonNode.Parse(text is ['{', ..] ? text : "{}")!;
    }
}
