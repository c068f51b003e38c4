namespace ActorDist.Testbed.Nodes;

/// <summary>The operations during one run of random faults. It decides whether the faults met a working cluster. Thread-safe.</summary>
/// <param name="duration">The planned length of the run. All times count from its start.</param>
internal sealed class FaultTraffic(TimeSpan duration)
{
    /// <summary>Answers are counted by period, because a client that fails fast sends far more requests than one that is served.</summary>
    private const int Periods = 10;

    private const int MinServedPeriods = 3;
    private const int MaxFaultsWithoutAnswer = 2;

    private static readonly TimeSpan MaxFinalSilence = TimeSpan.FromSeconds(60);

    private readonly Lock _lock = new();
    private readonly HashSet<int> _servedPeriods = [];
    private long _sent;
    private long _answered;
    private int _faultsSinceAnswer;
    private TimeSpan _lastAnswer;
    private TimeSpan _longestSilence;

    public TimeSpan Duration => duration;

    public string Summary
    {
        get
        {
            lock (_lock)
            {
                var silence = Math.Max(_longestSilence.TotalSeconds, (duration - _lastAnswer).TotalSeconds);
                return _sent == 0
                    ? "No operation was recorded meanwhile."
                    : $"Answered operations: {_answered} of {_sent}. Longest time without an answer: {silence:0} s.";
            }
        }
    }

    /// <summary>Why the run tested almost nothing, or null. A test may also send nothing, and check what survives the faults.</summary>
    public string? Gap
    {
        get
        {
            lock (_lock)
            {
                var silence = duration - _lastAnswer;
                if (_sent == 0)
                    return null;
                if (_servedPeriods.Count < MinServedPeriods)
                {
                    return $"The random faults tested almost nothing: {_answered} of {_sent} operations were answered, in only "
                        + $"{_servedPeriods.Count} of {Periods} periods of the run. Keep sending requests, and use a longer interval";
                }

                var isLongSilence = silence > MaxFinalSilence || silence > duration / 2;
                if (isLongSilence && _faultsSinceAnswer > MaxFaultsWithoutAnswer)
                    return $"The last {_faultsSinceAnswer} faults tested nothing: no operation was answered for {silence.TotalSeconds:0} s";
                return null;
            }
        }
    }

    public void FaultBegan()
    {
        lock (_lock)
            _faultsSinceAnswer++;
    }

    public void Sent(TimeSpan time)
    {
        if (time >= duration)
            return;
        lock (_lock)
            _sent++;
    }

    public void Answered(TimeSpan time)
    {
        if (time >= duration)
            return;
        lock (_lock)
        {
            _answered++;
            _servedPeriods.Add((int)(Periods * (time / duration)));
            if (time - _lastAnswer > _longestSilence)
                _longestSilence = time - _lastAnswer;
            _lastAnswer = time;
            _faultsSinceAnswer = 0;
        }
    }
}
