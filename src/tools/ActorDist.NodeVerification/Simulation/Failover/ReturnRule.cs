namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>Once the same processes have been running without any fault for 15 s, they are all Up in one cluster.</summary>
internal sealed class ReturnRule
{
    public const string Check = "return";
    public const double BoundSeconds = 15;

    private HashSet<(string Name, int Start)> _processes = [];
    private double _calmSince;
    private IReadOnlyList<RunningProcess> _whenWhole = [];

    /// <summary>How often the cluster has become whole again with a node that has restarted within its process.</summary>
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
        if (absence is not null)
            return at - _calmSince > BoundSeconds ? $"{BoundSeconds} s after the last fault, {absence}" : null;

        if (processes.Any(HasReturned))
            Returns++;
        _whenWhole = processes;
        return null;
    }

    private bool HasReturned(RunningProcess now) =>
        _whenWhole.Any(before => (before.Name, before.Start) == (now.Name, now.Start) && before.Run < now.Run);
}

/// <param name="Name">The node's name.</param>
/// <param name="Start">Counts the node's processes.</param>
/// <param name="Run">Counts the node's actor systems.</param>
/// <param name="SeesUp">The members that are Up in its view.</param>
internal sealed record RunningProcess(string Name, int Start, int Run, IReadOnlyList<string> SeesUp);
