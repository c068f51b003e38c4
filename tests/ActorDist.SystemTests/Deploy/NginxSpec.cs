using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Deploy;

/// <summary>Runs the guide's settings and nginx block, with TLS ending at the proxy.</summary>
[FullTier]
public sealed class NginxSpec
{
    private const string Group = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}},
         "scalingPolicies":[{"name":"up","change":1,"cooldown":0,"type":"webhook"}]}
        """;

    private static readonly string Nginx = Path.Combine(Script.Root, "artifacts/nginx/usr/sbin/nginx");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_client_behind_the_proxy_can_follow_every_link()
    {
        Assert.SkipUnless(File.Exists(Nginx), "nginx is missing. Run ./scripts/dev/install-test-tools.sh.");
        using var folder = new TemporaryDirectory();
        var (url, files) = (new Uri($"https://127.0.0.1:{FreePorts.Next()}"), LabCredentials.Write(folder.Path, "proxy", "127.0.0.1"));
        var settings = Block("hocon").Replace("https://scaling.example", url.OriginalString, StringComparison.Ordinal)
            .Replace("/etc/actordist/tokens", files.Tokens, StringComparison.Ordinal);
        await using var cluster = new RealCluster(RealCluster.Of(1, Downing.Off, settings.Trim().Split('\n')));
        cluster.Nodes[0].Start(cluster.Home.Spec, cluster.Home.Spec.Seeds());
        using var proxy = StartProxy(folder.Path, url, files, cluster.Nodes[0].Spec.Http);
        using var http = new HttpClient(new SocketsHttpHandler { SslOptions = LabCredentials.ClientOptions(), UseProxy = false });
        http.BaseAddress = url;
        http.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        await Eventually.HoldsAsync(async () => proxy.HasEnded || (await http.GetAsync("ready", Cancel)).IsSuccessStatusCode);
        if (proxy.HasEnded)
            Assert.Fail($"{await proxy.EndAsync()}");
        Assert.Equal(HttpStatusCode.Unauthorized, (await http.GetAsync("v1.0/acme/groups", Cancel)).StatusCode);
        http.DefaultRequestHeaders.Add("X-Auth-Token", (await File.ReadAllTextAsync(files.Tokens, Cancel)).Trim());

        string[] links =
        [
            .. await CreateAsync(http, "v1.0/acme/groups", Group),
            .. await CreateAsync(http, "v1.0/acme/groups/web/policies/up/webhooks", """[{"name":"alarm"}]"""),
        ];

        Assert.All(links, link => Assert.StartsWith(url.AbsoluteUri, link, StringComparison.Ordinal));
        var webhook = Assert.Single(links, link => link.Contains("/execute/", StringComparison.Ordinal));
        foreach (var link in links.Except([webhook]))
            Assert.Equal(HttpStatusCode.OK, (await http.GetAsync(link, Cancel)).StatusCode);
        Assert.Equal(HttpStatusCode.Accepted, (await http.PostAsync(webhook, null, Cancel)).StatusCode);
        await Eventually.HoldsAsync(async () =>
            (await http.GetStringAsync("v1.0/acme/groups/web/state", Cancel)).Contains("\"desiredCapacity\":1", StringComparison.Ordinal));
    }

    private static string Block(string language) => File.ReadAllText(Path.Combine(Script.Root, "docs/operate/deploy.md"))
        .Split("## Behind a proxy")[1].Split($"```{language}\n")[1].Split("```")[0];

    private static Script StartProxy(string folder, Uri url, LabCredentials.Files files, Uri node)
    {
        var location = Block("nginx").Replace("127.0.0.1:8081", node.Authority, StringComparison.Ordinal);
        Assert.Contains($"proxy_pass http://{node.Authority};", location, StringComparison.Ordinal);
        File.WriteAllText(Path.Combine(folder, "nginx.conf"), $$"""
            daemon off; master_process off; pid nginx.pid; error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                server {
                    listen {{url.Authority}} ssl http2; ssl_certificate {{files.Certificate}}; ssl_certificate_key {{files.Key}};
                    {{location}}
                }
            }
            """);
        return Script.Start(Nginx, folder, "-p", folder, "-e", "stderr", "-c", "nginx.conf");
    }

    private static async Task<IEnumerable<string>> CreateAsync(HttpClient http, string route, string body)
    {
        using var reply = await http.PostAsync(route, new StringContent(body), Cancel);
        Assert.Equal(HttpStatusCode.Created, reply.StatusCode);
        return LinksIn(JsonNode.Parse(await reply.Content.ReadAsStringAsync(Cancel))).Append($"{reply.Headers.Location}");
    }

    private static IEnumerable<string> LinksIn(JsonNode? json) => json switch
    {
        JsonArray items => items.SelectMany(LinksIn),
        JsonObject fields => fields.SelectMany(field => field.Key is "href" ? [$"{field.Value}"] : LinksIn(field.Value)),
        _ => [],
    };
}
