using System.CommandLine;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using ActorDist.Course.Experiments.Scaling;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Testbed.Processes;
using ActorDist.Tools;
using Xunit;

namespace ActorDist.Lab.Tests.Cloud;

/// <summary>A cloud process with real servers, without nodes.</summary>
[Slow]
public sealed class RealServersSpec : IAsyncDisposable
{
    private const string Fenced = "group=g&epoch=1";

    private static readonly string Lab = Installation.Current.Find("ActorDist.Lab", "lab");

    private readonly TemporaryDirectory _folder = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    public RealServersSpec() => Assert.SkipWhen(OperatingSystem.IsWindows(), "These tests list processes with ps. Use WSL.");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ClusterHome Home => new(_folder.Path);

    private CloudProcess Cloud => Home.Cloud!;

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(Home).KillAllAsync();
        _http.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Should_count_the_open_requests_of_a_draining_server_and_send_it_no_more()
    {
        await StartAsync(limit: 2);
        var first = await ServeAsync("t1");
        using var download = await GetAsync("?hold=60s");
        await ServeAsync("t2");
        Assert.Equal((await ProcessesAsync()).Order(), await AnsweringAsync());

        await CallAsync(HttpMethod.Put, $"v1/load-balancers/web/nodes/{first}?{Fenced}&port=80&condition=DRAINING");

        var other = Assert.Single(await AnsweringAsync());
        Assert.NotEqual(PidOf(download), other);
        await Eventually.HoldsAsync(async () => (await ServersAsync())[0].Nodes[0].Connections == 1, patience: TimeSpan.FromSeconds(20));
        download.Dispose();
        await Eventually.HoldsAsync(async () => (await ServersAsync())[0].Nodes[0].Connections == 0, patience: TimeSpan.FromSeconds(20));
        await CallAsync(HttpMethod.Delete, $"v1/servers/{first}?{Fenced}");
        Assert.Equal(other, Assert.Single(await ProcessesAsync()));
    }

    [Fact]
    [FullTier]
    public async Task Should_report_a_crashed_server_and_route_around_it()
    {
        await StartAsync(limit: 2);
        await ServeAsync("t1");
        var crashing = ProcessIdentity.Of(Assert.Single(await ProcessesAsync()))!.Value;
        await ServeAsync("t2");

        crashing.Send(Signal.Kill);

        await Eventually.HoldsAsync(async () => await ServersAsync() is [{ Status: "ERROR" }, { Status: "ACTIVE" }]);
        Assert.Single(await AnsweringAsync());
    }

    [Fact]
    [FullTier]
    public async Task A_hung_server_is_killed_and_reported_with_the_reason()
    {
        await StartAsync(limit: 2);
        var id = await ServeAsync("t1");
        var hanging = ProcessIdentity.Of(Assert.Single(await ProcessesAsync()))!.Value;
        await ServeAsync("t2");

        hanging.Send(Signal.Stop);

        await Eventually.HoldsAsync(() => !hanging.IsAlive);
        var answering = Assert.Single(await AnsweringAsync());
        await Eventually.HoldsAsync(async () => await ServersAsync() is [{ Status: "ERROR" }, { Status: "ACTIVE", Requests: 4 }]);
        var servers = await ServersAsync();
        Assert.Contains("health checks", servers[0].Fault, StringComparison.Ordinal);
        Assert.Equal(answering, servers[1].Pid);
        Assert.Equal(id, Assert.Single(await Cloud.Client.LedgerAsync("g", Cancellation), entry => entry.Action is "faulted").Server);
    }

    [Fact]
    [FullTier]
    public async Task Should_keep_the_limit_across_groups_and_disowned_servers()
    {
        await StartAsync(limit: 1);
        var id = await ServeAsync("t1");
        Assert.Equal(HttpStatusCode.OK, await CreateAsync("t1"));
        Assert.Equal(HttpStatusCode.Forbidden, await CreateAsync("t2", "other"));

        await CallAsync(HttpMethod.Post, $"v1/servers/{id}/disown?{Fenced}");
        Assert.Equal(HttpStatusCode.Forbidden, await CreateAsync("t2"));
        Assert.Single(await ProcessesAsync());

        await Cloud.Client.DeleteByOperatorAsync(id, Cancellation);
        Assert.Empty(await ProcessesAsync());
        Assert.Equal(HttpStatusCode.Created, await CreateAsync("t2"));
    }

    [Fact]
    [FullTier]
    public async Task Should_serve_again_after_a_restart_within_the_new_limit()
    {
        await StartAsync(limit: 2);
        await ServeAsync("t1");
        await ServeAsync("t2");

        await Cloud.KillAsync(Cancellation);
        await StartAsync(limit: 1);

        await Eventually.HoldsAsync(async () => (await ServersAsync())[0].Status is "ACTIVE");
        Assert.Equal("ERROR", (await ServersAsync())[1].Status);
        Assert.Equal(Assert.Single(await ProcessesAsync()), Assert.Single(await AnsweringAsync()));
    }

    [Theory]
    [FullTier]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Should_end_a_program_and_its_children_with_the_cloud(bool isKilled)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The program is a shell script.");
        await File.WriteAllTextAsync(_folder["my server.sh"], $"trap '' TERM; '{Lab}' web-server --port $PORT & wait", Cancellation);
        await StartAsync(limit: 1, "sh \"my server.sh\"");
        await ServeAsync("t1");
        var script = Assert.Single(await ProcessesAsync());
        var children = await ChildProcesses.OfAsync(script, Cancellation);
        Assert.Contains(Assert.Single(await AnsweringAsync()), children);
        var all = children.Append(script).Select(pid => ProcessIdentity.Of(pid)!.Value).ToList();

        try
        {
            await (isKilled ? Cloud.KillAsync(Cancellation) : DownAsync());
            await Eventually.HoldsAsync(() => !all.Exists(process => process.IsAlive), patience: TimeSpan.FromSeconds(10));
        }
        finally
        {
            all.ForEach(process => process.Send(Signal.Kill));
        }
    }

    [Fact]
    [FullTier]
    public async Task Down_stops_a_server_whose_watchdog_and_cloud_have_died()
    {
        await StartAsync(limit: 1);
        await ServeAsync("t1");
        var server = ProcessIdentity.Of(Assert.Single(await ProcessesAsync()))!.Value;
        foreach (var watchdog in await ChildProcesses.OfAsync(server.Pid, Cancellation))
            ProcessIdentity.Of(watchdog)!.Value.Send(Signal.Kill);
        await Cloud.KillAsync(Cancellation);
        Assert.True(server.IsAlive);

        await DownAsync();

        Assert.False(server.IsAlive);
    }

    [Fact]
    [FullTier]
    public async Task Should_reject_other_sites_and_explain_an_empty_load_balancer()
    {
        await StartAsync(limit: 1);
        using var empty = await GetAsync("/");
        using var foreign = await GetAsync("/", "other.invalid");
        _http.DefaultRequestHeaders.Add("Origin", "http://other.invalid");

        Assert.Equal((HttpStatusCode.ServiceUnavailable, HttpStatusCode.Forbidden), (empty.StatusCode, foreign.StatusCode));
        Assert.Contains("args.loadBalancers", await empty.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, await CreateAsync("t1"));
        Assert.Empty(await ProcessesAsync());
    }

    [Theory]
    [InlineData("--max-servers 3", "Add --real-servers")]
    [InlineData("--server-program sh", "Add --real-servers")]
    [InlineData("--real-servers --server-program ./missing", "'./missing' is not an executable")]
    public void Should_reject_options_that_cannot_work(string arguments, string advice)
    {
        var options = new RealServerOptions();
        var parsed = new Command("up") { options.Enabled, options.Program, options.Limit }.Parse(arguments);

        Assert.Contains(advice, Assert.Throws<ClusterException>(() => options.Read(parsed, 1)).Message, StringComparison.Ordinal);
    }

    private static int PidOf(HttpResponseMessage reply) =>
        int.Parse(reply.EnsureSuccessStatusCode().Headers.GetValues(WebServerCommand.PidHeader).Single(), CultureInfo.InvariantCulture);

    private Task StartAsync(int limit, string? program = null)
    {
        var cloud = CloudSpec.Of(freePort: true, "0") with { Servers = new RealServerSpec(program, _folder.Path, limit, FreePorts.Next()) };
        Home.Save(ClusterSpec.Of(1, "lab", freePorts: true, []) with { Cloud = cloud });
        return Cloud.StartAsync(Cancellation);
    }

    private async Task DownAsync() => Assert.Equal(
        0, await AllCommands.Create().Parse(["cluster", "down", "--home", _folder.Path]).InvokeAsync(cancellationToken: Cancellation));

    private Task<HashSet<int>> ProcessesAsync() => ChildProcesses.OfAsync(Cloud.Identity!.Value.Pid, Cancellation);

    private Task<IReadOnlyList<CloudServer>> ServersAsync() => Cloud.Client.ServersAsync("g", Cancellation);

    private async Task<HttpStatusCode> CreateAsync(string token, string group = "g")
    {
        var order = new { group, name = token, token, epoch = 1, label = "1", launch = "{}" };
        using var reply = await _http.PostAsJsonAsync(new Uri(Cloud.Spec.Http, "v1/servers"), order, Cancellation);
        return reply.StatusCode;
    }

    /// <summary>Creates a server and attaches it to the load balancer "web".</summary>
    private async Task<string> ServeAsync(string token)
    {
        Assert.Equal(HttpStatusCode.Created, await CreateAsync(token));
        await Eventually.HoldsAsync(async () => (await ServersAsync())[^1].Status is "ACTIVE", () => string.Join('\n', Cloud.LogTail(10)));
        var id = (await ServersAsync())[^1].Id;
        await CallAsync(HttpMethod.Put, $"v1/load-balancers/web/nodes/{id}?{Fenced}&port=80&condition=ENABLED");
        return id;
    }

    private async Task CallAsync(HttpMethod method, string route)
    {
        using var request = new HttpRequestMessage(method, new Uri(Cloud.Spec.Http, route));
        using var reply = await _http.SendAsync(request, Cancellation);
        reply.EnsureSuccessStatusCode();
    }

    private async Task<HttpResponseMessage> GetAsync(string path, string host = "web.localhost")
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Cloud.Spec.Servers!.Balancer, path));
        request.Headers.Host = host;
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
    }

    /// <summary>The pids that answer a few web requests, in ascending order.</summary>
    private async Task<IEnumerable<int>> AnsweringAsync()
    {
        var pids = new List<int>();
        for (var i = 0; i < 4; i++)
        {
            using var reply = await GetAsync("/");
            pids.Add(PidOf(reply));
        }

        return pids.Distinct().Order();
    }
}
