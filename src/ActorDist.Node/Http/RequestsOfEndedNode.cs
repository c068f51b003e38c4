using Akka.Actor;

namespace ActorDist.Node.Http;

/// <summary>
/// Aborts HTTP requests when the actor system terminates. A downed member stops its actors first, so pending requests would never complete.
/// Waiting for their timeouts would keep the process alive after its shards have moved.
/// </summary>
internal static class RequestsOfEndedNode
{
    /// <summary>How long to wait for aborted handlers before abandoning them. Kestrel would wait 30 s.</summary>
    private static readonly TimeSpan AbortGrace = TimeSpan.FromSeconds(1);

    /// <summary>Adds the middleware that aborts pending requests.</summary>
    public static void UseAbortWithActorSystem(this WebApplication app)
    {
        var ended = new CancellationTokenSource();
        app.Lifetime.ApplicationStarted.Register(() => _ = CancelWithAsync(app.Services.GetRequiredService<ActorSystem>(), ended));
        app.Use(next => async http =>
        {
            var handling = Task.CompletedTask;
            try
            {
                await (handling = next(http)).WaitAsync(ended.Token);
            }
            catch (OperationCanceledException) when (
                ended.IsCancellationRequested || CoordinatedShutdown.Get(app.Services.GetRequiredService<ActorSystem>()).ShutdownReason is not null)
            {
                // A stopping actor cancels its waiters just before the system ends. Do not report that as a server error.
                http.Abort();
                await Task.WhenAny(handling, Task.Delay(AbortGrace, CancellationToken.None));
            }
        });
    }

    private static async Task CancelWithAsync(ActorSystem system, CancellationTokenSource ended)
    {
        await system.WhenTerminated;
        await ended.CancelAsync();
    }
}
