using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Running;

/// <summary>Remembers each machine's last logged error. Ends a run that fails in a loop, in which virtual time barely moves.</summary>
internal sealed class ErrorWatch
{
    private const int MostErrorsPerSecond = 4000;
    private const int MostLength = 400;

    private static readonly string[] Markers = ["Exception: ", "Exception (", "[ERROR]", " ERR]", " FTL]", "Process terminated."];

    private readonly Dictionary<string, int> _errors = new(StringComparer.Ordinal);
    private long _second;
    private bool _followsHeader;

    /// <summary>Each machine's first error in each second.</summary>
    public List<TimelineEvent> Events { get; } = [];

    public void Read(Machine machine, string line)
    {
        // Count the line after a "fail:" or "crit:" header as an error, because Microsoft's console logger puts the message there.
        var isError = _followsHeader || Array.Exists(Markers, line.Contains);
        _followsHeader = line.StartsWith("fail: ", StringComparison.Ordinal) || line.StartsWith("crit: ", StringComparison.Ordinal);
        if (!isError)
            return;
        var now = Scheduler.Now.TotalSeconds;
        var text = line[..Math.Min(line.Length, MostLength)].Trim();
        machine.LastError = FormattableString.Invariant($"{text} (at {now:0.000} s)");
        if (_second != (long)now)
            _errors.Clear();
        _second = (long)now;
        if (!_errors.ContainsKey(machine.Name))
            Events.Add(new TimelineEvent(now, machine.Name, $"logs {text}"));
        if ((_errors[machine.Name] = _errors.GetValueOrDefault(machine.Name) + 1) > MostErrorsPerSecond)
            Simulator.Stop($"{machine.Name} fails in a loop: it logged {MostErrorsPerSecond} errors in one simulated second. {machine.LastError}");
    }
}
