using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Admits one press of the story's buttons at a time, and keeps the latest for every tab to show. Thread-safe.</summary>
internal sealed class StoryPresses
{
    private readonly Lock _gate = new();
    private volatile StoryPress? _latest;

    public StoryPress? Latest => _latest;

    /// <param name="button">The button's name.</param>
    /// <param name="seen">The number of the latest press that the user has seen. Null accepts any.</param>
    /// <exception cref="ClusterException">Another press is running, or has happened since.</exception>
    public void Begin(string button, int? seen)
    {
        lock (_gate)
        {
            if (_latest is { EndedAt: null })
                throw new ClusterException("Another button is still running, so this press did nothing.");
            var number = _latest?.Number ?? 0;
            if (seen is not null && seen != number)
                throw new ClusterException("A button was just pressed in another tab, so this press did nothing.");
            _latest = new StoryPress(number + 1, button);
        }
    }

    public void End(DateTimeOffset now, string? error)
    {
        lock (_gate)
            _latest = _latest! with { EndedAt = now.ToUnixTimeMilliseconds(), Error = error };
    }
}

/// <summary>A press as <c>run.js</c> reads it. <c>EndedAt</c> is in Unix milliseconds, and null while the press runs.</summary>
internal sealed record StoryPress(int Number, string Button, long? EndedAt = null, string? Error = null);
