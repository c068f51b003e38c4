namespace ActorDist.Simulation.Running;

/// <summary>Selects the events of a run that are close in time to the operations that a checker has rejected.</summary>
internal static class Counterexample
{
    private const int Operations = 6;
    private const int Faults = 12;
    private const int Errors = 6;

    /// <summary>Returns the operations, faults and errors in the order of time. Empty without operations.</summary>
    public static TimelineEvent[] Surroundings(TimelineEvent[] operations, List<TimelineEvent> faults, List<TimelineEvent> errors)
    {
        // Show the end of a long counterexample as well as its start, because the impossible reply comes last.
        var shown = operations.Take(Operations / 2).Union(operations.TakeLast(Operations / 2)).ToList();
        return [.. shown.Concat(Nearest(faults, Faults)).Concat(Nearest(errors, Errors)).OrderBy(each => each.Seconds)];

        // Takes the nearest events of each operation in turn, so that those around one busy moment cannot use up the limit.
        IEnumerable<TimelineEvent> Nearest(List<TimelineEvent> events, int count) => events.Intersect(shown
            .SelectMany(operation => events.OrderBy(each => Math.Abs(each.Seconds - operation.Seconds)).Take(count).Index())
            .OrderBy(ranked => ranked.Index).Select(ranked => ranked.Item).Distinct().Take(count));
    }
}
