namespace ActorDist.Lab.Demo;

/// <summary>When <see cref="KillTiming"/> sends the requests of a burst, and when it starts to pause their node.</summary>
/// <param name="Spread">The period over which the requests are spaced evenly, so that the pause finds each at a different stage.</param>
/// <param name="Lead">
/// How long before the end of that period the pause starts. On Windows and macOS, a pause can take longer to act than a whole request.
/// </param>
internal sealed record BurstTiming(TimeSpan Spread, TimeSpan Lead = default)
{
    public const int Requests = 8;

    public static readonly TimeSpan MaxSpread = TimeSpan.FromSeconds(2);

    public TimeSpan PauseAt => Spread;

    public TimeSpan SendAt(int request) => Lead + (Spread * request / Requests);

    /// <summary>The timing to try after a miss.</summary>
    /// <param name="applied">How many requests their groups had applied when the node stopped.</param>
    /// <param name="pausing">How long it took to pause the node and confirm that.</param>
    public BurstTiming AfterMiss(int applied, TimeSpan pausing)
    {
        if (applied == Requests && Spread < pausing)
            return this with { Lead = Lead + (pausing / 5) };
        if (applied == 0 && Lead > TimeSpan.Zero)
            return this with { Lead = Lead > pausing / 8 ? Lead - (pausing / 8) : TimeSpan.Zero };

        var isLate = applied > Requests / 2 || Spread > MaxSpread;
        return this with { Spread = Spread * (isLate ? 0.6 : 1.5) };
    }
}
