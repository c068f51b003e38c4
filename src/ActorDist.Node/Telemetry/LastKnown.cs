namespace ActorDist.Node.Telemetry;

/// <summary>
/// What takes a moment to find out, for metrics, which are read at once: each look has what the one before asked for. Where nobody looks, nothing
/// is asked.
/// </summary>
/// <param name="ask">Finds it out.</param>
/// <param name="log">For why it cannot be.</param>
internal sealed partial class LastKnown<T>(Func<Task<T>> ask, ILogger log)
    where T : class
{
    private Task<T>? _asked;
    private T? _known;

    /// <summary>Null before the first answer.</summary>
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
        // Not on the thread that writes the metrics.
        await Task.Yield();
        try
        {
            var answer = await ask();
            Volatile.Write(ref _known, answer);
            return answer;
        }
        catch (Exception e)
        {
            // Old figures would be wrong ones.
            Volatile.Write(ref _known, null);
            Missing(log, typeof(T).Name, e.Message);
            throw;
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not collect the metrics for {What}: {Error}")]
    private static partial void Missing(ILogger log, string what, string error);
}
