using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// The faults and repairs for the story of a violation. The launcher has logged its own commands. Only the nodes know of downings, and
/// of link faults from <c>pbm</c>.
/// </summary>
internal static class FaultHistory
{
    private const string Downing = "member-down";

    /// <summary>How long after a command or a downing a node may record it.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromSeconds(5);

    /// <summary>The events in order, timed from <paramref name="began"/>.</summary>
    public static async Task<IReadOnlyList<RunEvent>> ReadAsync(ClusterHome home, DateTimeOffset began)
    {
        var kinds = $"{Downing},{FaultCommands.EventKind}";
        var answers = await Task.WhenAll(home.Running.Select(node => LocalEvents.ReadAsync(node, kinds, after: 0, CancellationToken.None)));
        return Merge(FaultLog.Read(home), answers.SelectMany(answer => answer?.Events ?? []), began);
    }

    /// <summary>Lists a command or a downing once, although several nodes have recorded it.</summary>
    public static IReadOnlyList<RunEvent> Merge(IReadOnlyList<FaultRecord> logged, IEnumerable<EventLine> recorded, DateTimeOffset began)
    {
        var commands = new FaultCommands();
        var news = recorded.OrderBy(line => line.Time).Where(line => !logged.Any(fault => IsRecordOf(fault, line))).Where(commands.IsNews);
        var events = logged.Select(fault => ToEvent(fault, (fault.At - began).TotalSeconds))
            .Concat(news.Select(line => ToEvent(line, (line.Time - began).TotalSeconds)));
        return [.. events.OrderBy(each => each.Seconds)];
    }

    private static bool IsRecordOf(FaultRecord fault, EventLine line) =>
        string.Equals(fault.Action, line.Subject, StringComparison.Ordinal) && (line.Time - fault.At).Duration() < Spread;

    private static RunEvent ToEvent(EventLine line, double seconds)
    {
        if (line.Kind is Downing)
            return new RunEvent(seconds, Story.Fault, $"{line.Subject} was downed");

        var step = FaultCommands.StepOf(line);
        return new RunEvent(seconds, step.Kind is "healed" ? Story.Repair : Story.Fault, step.Text);
    }

    private static RunEvent ToEvent(FaultRecord fault, double seconds)
    {
        var nodes = Names.Of(fault.Nodes);
        return fault.Action switch
        {
            "kill" => new RunEvent(seconds, Story.Fault, $"{nodes} was killed"),
            "stop" => new RunEvent(seconds, Story.Fault, $"{nodes} was stopped"),
            "pause" => new RunEvent(seconds, Story.Fault, $"{nodes} was paused"),
            "partition" => new RunEvent(seconds, Story.Fault, $"{nodes} was cut off from the others"),
            "start" => new RunEvent(seconds, Story.Repair, $"{nodes} was started"),
            "resume" => new RunEvent(seconds, Story.Repair, $"{nodes} resumed"),
            "heal" => new RunEvent(seconds, Story.Repair, "the links were healed"),
            _ => new RunEvent(seconds, Story.Fault, string.Join(' ', fault.Nodes.Prepend(fault.Action))),
        };
    }
}
