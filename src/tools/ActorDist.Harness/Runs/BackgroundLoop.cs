namespace ActorDist.Harness.Runs;

/// <summary>Work that runs until it is disposed. Disposing waits for it and rethrows its failure.</summary>
internal sealed class BackgroundLoop : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _work;

    public BackgroundLoop(Func<CancellationToken, Task> work) => _work = work(_stop.Token);

    /// <summary>Takes a sample from a node again and again.</summary>
    public static BackgroundLoop Sampling(TimeSpan interval, Func<CancellationToken, Task> sample) => new(async stop =>
    {
        while (true)
        {
            try
            {
                await sample(stop);
            }
            catch (HttpRequestException)
            {
                // Runs kill and pause nodes on purpose, so a missing sample is expected.
            }

            await Task.Delay(interval, stop);
        }
    });

    public async ValueTask DisposeAsync()
    {
        using var stop = _stop;
        await stop.CancelAsync();
        try
        {
            await _work;
        }
        catch (OperationCanceledException)
        {
            // This is how the work normally ends.
        }
    }
}
