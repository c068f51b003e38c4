namespace ActorDist.Lab.Simulation.Failover;

/// <summary>Once the same processes have been running without any fault for 15 s, they are all Up in one cluster.</summary>
internal sealed class ReturnRule
{
    public const string Check = "return";
    public const double BoundSeconds = 15;

    private HashSet<(string Name, int Start)> _processes = [];
    private double _calmSince;
    private bool _wasApart;

    /// <summary>How often the cluster has become whole again.</summary>
    public int Returns { get; private set; }

    /// <summary>Returns the violation, or null.</summary>
    /// <param name="at">The time in seconds.</param>
    /// <param name="isCalm">Whether no fault is active, a majority of the replicas runs, and every listed member does.</param>
    /// <param name="processes">The running processes.</param>
    public string? Observe(double at, bool isCalm, IReadOnlyList<RunningProcess> processes)
    {
        var running = processes.Select(process => (process.Name, process.Start)).ToHashSet();
        if (!isCalm || !running.SetEquals(_processes))
            _calmSince = at;
        _processes = running;

        var absences =
            from observer in processes
            from absent in processes.Select(process => process.Name).Except(observer.SeesUp, StringComparer.Ordinal)
            select $"{observer.Name} does not see {absent} as Up";
        var absence = absences.FirstOrDefault();
        if (_wasApart && absence is null)
            Returns++;
        _wasApart = absence is not null;
        return absence is not null && at - _calmSince > BoundSeconds ? $"{BoundSeconds} s after the last fault, {absence}" : null;
    }
}

/// <param name="Name">The node's name.</param>
/// <param name="Start">Counts the node's processes.</param>
/// <param name="SeesUp">The members that are Up in its view.</param>
internal sealed record RunningProcess(string Name, int Start, IReadOnlyList<string> SeesUp);
