namespace ActorDist.Node.Telemetry;

/// <summary>
/// Adapts an asynchronous query to synchronous metric callbacks. Each read returns the last result and starts a refresh, so no query runs
/// unless metrics are scraped.
/// </summary>
internal sealed partial class LastKnown<T>(Func<Task<T>> ask, ILogger log)
    where T : class
{
    private Task<T>? _asked;
    private T? _known;

    /// <summary>The last result, or null if no query has completed or the last one failed.</summary>
    public T? Value
    {
        get
        {
            if (_asked is null or { IsCompleted: true })
                Volatile.Write(ref _asked, AskAsync());
            return Volatile.Read(ref _known);
        }
    }

    private async Task<T> AskAsync()
    {
        // Do not block the thread that exports the metrics.
        await Task.Yield();
        try
        {
            var answer = await ask();
            Volatile.Write(ref _known, answer);
            return answer;
        }
        catch (Exception e)
        {
            // Report no value rather than a stale one.
            Volatile.Write(ref _known, null);
            Missing(log, typeof(T).Name, e.Message);
            throw;
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not collect the metrics for {What}: {Error}")]
    private static partial void Missing(ILogger log, string what, string error);
}
