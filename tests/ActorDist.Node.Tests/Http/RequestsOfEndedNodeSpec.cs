using ActorDist.Node.Http;
using Akka.Actor;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

public sealed class RequestsOfEndedNodeSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_waiting_request_is_aborted_when_the_actor_system_terminates(bool ignoresAbort)
    {
        var builder = LoopbackServer.Create();
        builder.Services.AddSingleton(ActorSystem.Create("ended"));
        await using var app = builder.Build();
        var returned = new TaskCompletionSource();
        app.Use(next => async http =>
        {
            await next(http);
            returned.TrySetResult();
        });
        app.UseAbortWithActorSystem();
        app.UseRouting();
        var waits = new TaskCompletionSource();
        app.MapGet("/wait", async (HttpContext http) =>
        {
            waits.TrySetResult();
            await Task.Delay(Timeout.Infinite, ignoresAbort ? Cancel : http.RequestAborted);
        });
        using var client = await app.StartWithClientAsync();
        var waiting = client.GetAsync("/wait", Cancel);
        await waits.Task.WaitAsync(TimeSpan.FromSeconds(20), Cancel);

        await app.Services.GetRequiredService<ActorSystem>().Terminate();

        var ended = await Record.ExceptionAsync(() => waiting.WaitAsync(TimeSpan.FromSeconds(10), Cancel));
        Assert.IsType<HttpRequestException>(ended);
        // Otherwise Kestrel would keep the process alive until its shutdown timeout.
        await returned.Task.WaitAsync(TimeSpan.FromSeconds(20), Cancel);
    }

    [Fact]
    public async Task A_cancelled_wait_is_a_server_error_only_until_the_shutdown_begins()
    {
        using var system = ActorSystem.Create("stopping");
        var builder = LoopbackServer.Create();
        builder.Services.AddSingleton(system);
        await using var app = builder.Build();
        app.UseAbortWithActorSystem();
        app.UseRouting();
        app.MapGet("/wait", () => Task.FromCanceled(new CancellationToken(canceled: true)));
        using var client = await app.StartWithClientAsync();
        using var before = await client.GetAsync("/wait", Cancel);
        Exception? during = null;
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "request", async () =>
        {
            during = await Record.ExceptionAsync(() => client.GetAsync("/wait", Cancel));
            return Akka.Done.Instance;
        });

        await shutdown.Run(CoordinatedShutdown.ClusterDowningReason.Instance);

        Assert.Equal(500, (int)before.StatusCode);
        Assert.IsType<HttpRequestException>(during);
    }
}
