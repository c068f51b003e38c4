using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Deploy;

/// <summary>
/// The default client behind nginx with its default retries, which resend a PUT or DELETE to the next upstream. The upstreams are relays
/// to a real node, so that a test decides what happens to each copy.
/// </summary>
[FullTier]
public sealed class RetryingProxySpec() : ClusterTest(RealCluster.Of(1, Downing.Off))
{
    private const string Web = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}}}
        """;

    private static readonly string Nginx = Path.Combine(Script.Root, "artifacts/nginx/usr/sbin/nginx");

    private readonly Uri _url = new($"http://127.0.0.1:{FreePorts.Next()}");
    private readonly Uri _urlWithoutRoute = new($"http://127.0.0.1:{FreePorts.Next()}");
    private readonly TemporaryDirectory _folder = new();

    /// <summary>Each serves one write instead of the relay. It gets a function that delivers this copy to the node.</summary>
    private readonly Queue<Func<HttpContext, Func<Task<Reply>>, Task>> _faults = [];

    private WebApplication? _relay;
    private Script? _proxy;

    private ClientOptions Options => new(_url) { DiscoversMembers = false };

    public override async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(File.Exists(Nginx), "nginx is missing. Run ./scripts/dev/install-test-tools.sh.");
        await base.InitializeAsync();
        _relay = LoopbackServer.Create().Build();
        _relay.Run(RelayAsync);
        await _relay.StartAsync(Cancellation);
        var relay = new Uri(_relay.Urls.First()).Authority;
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "nginx.conf"), $$"""
            daemon off; master_process off; pid nginx.pid; error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                upstream nodes { server {{relay}}; server {{relay}}; }
                server { listen {{_url.Authority}}; location / { proxy_pass http://nodes; } }
                server { listen {{_urlWithoutRoute.Authority}}; return 404; }
            }
            """, Cancellation);
        _proxy = Script.Start(Nginx, _folder.Path, "-p", _folder.Path, "-e", "stderr", "-c", "nginx.conf");
        await Eventually.HoldsAsync(async () =>
            (await NodeHttp.SendAsync(HttpMethod.Get, new Uri(_url, "ready"), body: null, RealCluster.Deadline, Cancellation)).IsDone);
    }

    public override async ValueTask DisposeAsync()
    {
        _proxy?.Dispose();
        if (_relay is not null)
            await _relay.DisposeAsync();
        _folder.Dispose();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task A_write_applies_once_if_its_reply_is_lost_and_the_resent_copy_fails()
    {
        using var client = new ClusterClient(Options);
        _faults.Enqueue(LoseReplyAsync);
        _faults.Enqueue(FailAsync);

        var version = await client.Registers.ReplaceAsync("first", "1"u8.ToArray(), version: 0, Cancellation);

        Assert.Empty(_faults);
        Assert.Equal(1, version);
    }

    [Fact]
    public async Task The_failure_of_a_resent_copy_does_not_mean_that_the_write_was_not_done()
    {
        using var client = new ClusterClient(Options with { Patience = TimeSpan.Zero });
        _faults.Enqueue(LoseReplyAsync);
        _faults.Enqueue(FailAsync);

        var failure = await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.PutAsync("copied", "1", Cancellation));

        Assert.Equal("1", (await client.Registers.GetAsync("copied", Cancellation))?.Text);
        Assert.True(failure.MayBeDone);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_late_copy_of_a_set_update_does_not_undo_the_next_one(bool addsFirst)
    {
        using var client = new ClusterClient(Options);
        var set = $"late-{addsFirst}";
        Func<Task<Reply>>? lateCopy = null;
        _faults.Enqueue((http, deliver) =>
        {
            lateCopy = deliver;
            http.Abort();
            return Task.CompletedTask;
        });
        await UpdateAsync(adds: addsFirst);
        await UpdateAsync(adds: !addsFirst);

        await lateCopy!();

        Assert.Equal(addsFirst ? [] : ["milk"], await client.Objects.ElementsAsync(set, cancellation: Cancellation));

        Task UpdateAsync(bool adds) => adds
            ? client.Objects.AddAsync(set, "milk", cancellation: Cancellation)
            : client.Objects.RemoveAsync(set, "milk", cancellation: Cancellation);
    }

    [Fact]
    public async Task A_late_copy_of_a_rejected_deletion_leaves_a_new_group_alone()
    {
        using var client = new ClusterClient(Options);
        Func<Task<Reply>>? lateCopy = null;
        _faults.Enqueue((http, deliver) =>
        {
            lateCopy = deliver;
            http.Abort();
            return Task.CompletedTask;
        });
        var rejection = await Assert.ThrowsAsync<RefusedException>(
            () => client.DoAsync(HttpMethod.Delete, "v1.0/acme/groups/web?force=true", body: null, Cancellation));
        await client.DoAsync(HttpMethod.Post, "v1.0/acme/groups", JsonNode.Parse(Web)!.AsObject(), Cancellation);

        var late = await lateCopy!();

        Assert.Equal([404, 404], [rejection.Status, late.Status]);
        Assert.NotNull(await client.AskAsync("v1.0/acme/groups/web", Cancellation));
    }

    [Fact]
    public async Task A_retry_by_the_program_returns_the_first_result_after_other_writes()
    {
        using var client = new ClusterClient(Options with { Patience = TimeSpan.Zero });
        _faults.Enqueue(LoseReplyAsync);
        var unknown = await Assert.ThrowsAsync<NotDoneException>(IncrementAsync);
        for (var sum = 2; sum <= 40; sum++)
            Assert.Equal(sum, await IncrementAsync());

        Assert.Equal(1, await unknown.RetryAsync(IncrementAsync));
        Assert.Equal(1, await unknown.RetryAsync(IncrementAsync));
        Assert.Equal(41, await IncrementAsync());

        Task<long> IncrementAsync() => client.Registers.IncrementAsync("visits", 1, Cancellation);
    }

    [Fact]
    public async Task A_404_of_the_proxy_does_not_mean_that_a_register_is_absent()
    {
        using var writer = new ClusterClient(Options);
        await writer.Registers.PutAsync("color", "red", Cancellation);
        using var reader = new ClusterClient(Options with { Nodes = [_urlWithoutRoute, _url] });
        using var lost = new ClusterClient(Options with { Nodes = [_urlWithoutRoute] });

        Assert.Equal("red", (await reader.Registers.GetAsync("color", Cancellation))?.Text);
        var failure = await Assert.ThrowsAsync<NotDoneException>(() => lost.Registers.DeleteAsync("color", Cancellation));
        Assert.Contains("Cluster-Id", failure.Message, StringComparison.Ordinal);
    }

    private static async Task LoseReplyAsync(HttpContext http, Func<Task<Reply>> deliver)
    {
        await deliver();
        http.Abort();
    }

    private static void CopyHeaders(Reply reply, HttpResponse response)
    {
        foreach (var name in (string[])["Cluster-Id", "Idempotency-Epoch", "Idempotency-Clock", "ETag"])
            response.Headers[name] = reply.Headers.GetValueOrDefault(name);
    }

    /// <summary>Answers as a node whose disk is full.</summary>
    private async Task FailAsync(HttpContext http, Func<Task<Reply>> _)
    {
        var alive = new Uri(Cluster.Nodes[0].Spec.Http, "alive");
        CopyHeaders(await NodeHttp.SendAsync(HttpMethod.Get, alive, body: null, RealCluster.Deadline, Cancellation), http.Response);
        http.Response.StatusCode = (int)HttpStatusCode.ServiceUnavailable;
        await http.Response.WriteAsJsonAsync(new { outcome = "failed", error = "the disk is full" }, http.RequestAborted);
    }

    private async Task RelayAsync(HttpContext http)
    {
        var request = http.Request;
        using var received = new MemoryStream();
        await request.Body.CopyToAsync(received, http.RequestAborted);
        var call = new Call(new HttpMethod(request.Method), $"{request.Path}{request.QueryString}") { Body = received.ToArray() };
        foreach (var name in (string[])["Idempotency-Key", "Idempotency-Progress", "If-None-Match"])
            call = call.WithHeader(name, request.Headers[name]);

        var isWrite = !HttpMethods.IsGet(request.Method) && request.Path.Value is not "/alive";
        if (isWrite && _faults.TryDequeue(out var fault))
        {
            await fault(http, DeliverAsync);
            return;
        }

        var reply = await DeliverAsync();
        http.Response.StatusCode = reply.Status;
        CopyHeaders(reply, http.Response);
        if (reply.Body.Length > 0)
            await http.Response.Body.WriteAsync(reply.Body, http.RequestAborted);

        async Task<Reply> DeliverAsync()
        {
            var node = Cluster.Nodes[0].Spec.Http;
            using var requests = new NodeRequests(new ClientOptions(node) { DiscoversMembers = false });
            return await requests.SendOnceAsync(node, call, CancellationToken.None);
        }
    }
}
