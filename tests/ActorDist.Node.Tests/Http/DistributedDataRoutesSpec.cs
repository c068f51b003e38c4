using System.Net;
using ActorDist.Core.StateMachines;
using ActorDist.Node.Capabilities.DistributedData;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.DistributedData;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>The routes of the DistributedData registers that serve as a baseline for the quorum store, on one node.</summary>
public sealed class DistributedDataRoutesSpec : IAsyncLifetime
{
    private readonly HttpClient _http = new();
    private WebApplication _app = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ActorSystem System => _app.Services.GetRequiredService<ActorSystem>();

    public async ValueTask InitializeAsync()
    {
        var builder = LoopbackServer.Create();
        builder.Services.AddAkka("registers", akka => akka
            .AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF, cluster.run-coordinated-shutdown-when-down = off }", HoconAddMode.Prepend)
            .ConfigureLoggers(loggers => loggers.ClearLoggers())
            .WithRemoting("127.0.0.1", 0)
            .WithClustering(new ClusterOptions()));
        _app = builder.Build();
        _app.UseRouting();
        _app.MapDistributedDataRoutes();
        await _app.StartAsync(Cancel);
        var cluster = Akka.Cluster.Cluster.Get(System);
        await cluster.JoinAsync(cluster.SelfAddress, Cancel);
        _http.BaseAddress = new Uri(_app.Urls.First());
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task A_read_returns_the_last_written_bytes()
    {
        byte[] last = [0, 255, 10, 128];
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync("a", [1]));
        Assert.Equal(HttpStatusCode.NoContent, await PutAsync("a", last));
        Assert.Equal(last, await _http.GetByteArrayAsync(At("a"), Cancel));
        await AnswersAsync(HttpStatusCode.NotFound, "There is no register b", "b");
    }

    [Fact]
    public async Task A_value_over_the_limit_is_refused()
    {
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await PutAsync("a", new byte[RegisterState.MaxContentBytes + 1]));
        await AnswersAsync(HttpStatusCode.NotFound, "There is no register a", "a");
    }

    [Fact]
    [FullTier]
    public async Task A_silent_replicator_causes_503()
    {
        System.Stop(DistributedData.Get(System).Replicator);
        await AnswersAsync(HttpStatusCode.ServiceUnavailable, "did not answer in time", "a");
    }

    private static Uri At(string key) => new($"/v1/distributed-data/{key}", UriKind.Relative);

    private async Task<HttpStatusCode> PutAsync(string key, byte[] value)
    {
        using var body = new ByteArrayContent(value);
        using var reply = await _http.PutAsync(At(key), body, Cancel);
        return reply.StatusCode;
    }

    private async Task AnswersAsync(HttpStatusCode status, string error, string key)
    {
        using var reply = await _http.GetAsync(At(key), Cancel);
        Assert.Equal(status, reply.StatusCode);
        Assert.Contains(error, await reply.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }
}
