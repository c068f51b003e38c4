using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Running;

/// <summary>The starts, exits and faults of a run, for its log and its report.</summary>
internal static class Timeline
{
    public const string Starts = "starts";

    public static List<TimelineEvent> Events { get; } = [];

    public static void Add(string machine, string text)
    {
        Events.Add(new TimelineEvent(Scheduler.Now.TotalSeconds, machine, text));
        Console.WriteLine($"{machine} {text}");
    }
}

internal sealed record TimelineEvent(double Seconds, string Machine, string Text)
{
    public override string ToString() => FormattableString.Invariant($"{Seconds,9:0.000} s  {Machine} {Text}");
}
