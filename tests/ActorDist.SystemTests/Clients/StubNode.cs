using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>An HTTP server that lists members as a node does, and records what a client sends it.</summary>
internal sealed class StubNode : IAsyncDisposable
{
    private WebApplication _server = null!;
    private int _connections;

    public Uri Address { get; private set; } = null!;

    /// <summary>Null makes the stub answer as a proxy does.</summary>
    public string? ClusterId { get; set; } = "ours";

    /// <summary>The advertised addresses. The first is this node's.</summary>
    public Uri[] Members { get; set; } = [];

    /// <summary>Answers all routes except the member list and /alive.</summary>
    public RequestDelegate Answer { get; set; } = _ => Task.CompletedTask;

    public RequestDelegate AnswerAlive { get; set; } = _ => Task.CompletedTask;

    /// <summary>Answers /alive without a quorum read.</summary>
    public RequestDelegate AnswerPing { get; set; } = _ => Task.CompletedTask;

    /// <summary>Answers the request by which a client asks for the key epoch.</summary>
    public RequestDelegate AnswerKeyQuestion { get; set; } = _ => Task.CompletedTask;

    /// <summary>The paths that reached <see cref="Answer"/>.</summary>
    public ConcurrentQueue<string> Paths { get; } = [];

    public bool SawToken { get; private set; }

    public int Connections => _connections;

    /// <param name="tls">The protocols to offer over TLS, or null for plain HTTP.</param>
    public static async Task<StubNode> StartAsync(HttpProtocols? tls = null)
    {
        var node = new StubNode();
        node._server = LoopbackServer.Create(kestrel => kestrel.Listen(LoopbackServer.Free, listen => node.Configure(listen, tls))).Build();
        node._server.Run(node.ServeAsync);
        await node._server.StartAsync(TestContext.Current.CancellationToken);
        node.Address = new Uri(node._server.Urls.First());
        return node;
    }

    public static Task StaySilentAsync(HttpContext http) => Task.Delay(RealCluster.Deadline, http.RequestAborted);

    public static Task FailAsync(HttpContext http)
    {
        http.Response.StatusCode = 503;
        http.Response.Headers.RetryAfter = "1";
        return http.Response.WriteAsJsonAsync(new { outcome = "failed" }, http.RequestAborted);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private void Configure(ListenOptions listen, HttpProtocols? tls)
    {
        listen.Use(next => connection =>
        {
            Interlocked.Increment(ref _connections);
            return next(connection);
        });
        if (tls is not { } protocols)
            return;

        using var folder = new TemporaryDirectory();
        var files = LabCredentials.Write(folder.Path, "stub", "127.0.0.1");
        listen.Protocols = protocols;
        listen.UseHttps(TlsCertificates.Usable(X509Certificate2.CreateFromPemFile(files.Certificate, files.Key)));
    }

    private Task ServeAsync(HttpContext http)
    {
        SawToken |= http.Request.Headers.Authorization.Count > 0;
        http.Response.Headers["Cluster-Id"] = ClusterId;
        switch (http.Request.Path.Value)
        {
            case "/alive" when HttpMethods.IsPost(http.Request.Method):
                return AnswerKeyQuestion(http);
            case "/alive" when !http.Request.Query.ContainsKey("quorum"):
                return AnswerPing(http);
            case "/alive":
                return AnswerAlive(http);
            case "/cluster/members":
                var members = Members.Select((address, index) => new { node = index, http = address.Authority });
                return http.Response.WriteAsJsonAsync(new { selfNode = 0, members }, http.RequestAborted);
            default:
                Paths.Enqueue(http.Request.Path);
                return Answer(http);
        }
    }
}
