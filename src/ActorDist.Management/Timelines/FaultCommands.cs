namespace ActorDist.Management.Timelines;

/// <summary>Reads the fault commands that nodes record. Several nodes record one command, and only the first report is news.</summary>
internal sealed class FaultCommands
{
    public const string EventKind = "injected-fault";

    private const int Kept = 50;

    /// <summary>How far apart in time the nodes may apply one command.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromSeconds(5);

    private readonly List<(EventLine First, HashSet<string> Nodes)> _commands = [];

    /// <summary>The step of a command that affects links or a clock.</summary>
    public static TimelineStep StepOf(EventLine line)
    {
        var (kind, text) = line.Subject switch
        {
            "partition" => ("partitioned", line.Detail),
            "slow" => ("slowed", line.Detail),
            "mend" => ("healed", line.Detail),
            "heal" => ("healed", "the link faults are removed"),
            "clock" when line.Fields?.SkewMs is 0 => ("healed", $"the clock of {line.To} has no offset any more"),
            "clock" => ("clock", $"the clock of {line.To} is set to an offset of {line.Detail}"),
            _ => (line.Subject, line.Detail),
        };
        return new TimelineStep(line.Time, kind, line.To ?? "", By: null, text ?? "", []);
    }

    /// <summary>A node that reports the same text twice got two commands.</summary>
    public bool IsNews(EventLine line)
    {
        foreach (var (first, nodes) in _commands)
        {
            var isAlike = (first.Subject, first.To, first.Detail) == (line.Subject, line.To, line.Detail);
            if (isAlike && (first.Time - line.Time).Duration() < Spread && nodes.Add(line.Node))
                return false;
        }

        _commands.Add((line, new HashSet<string>(StringComparer.Ordinal) { line.Node }));
        if (_commands.Count > Kept)
            _commands.RemoveAt(0);
        return true;
    }
}
