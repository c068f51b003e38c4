using ActorDist.Harness.Runs;

namespace ActorDist.Lab.AppChecks;

/// <summary>Tells a violation as a few steps: the write, the faults that followed, and the read.</summary>
internal static class Story
{
    public const string Fault = "fault";
    public const string Repair = "repair";

    private const int MaxFaults = 6;

    /// <summary>The first attempt, the first that was acknowledged, and the last.</summary>
    public static IEnumerable<RunEvent> Of(CheckedWrite write)
    {
        var attempts = write.Attempts.OrderBy(attempt => attempt.From).ToList();
        var shown = attempts.Where((attempt, index) => index == 0 || index == attempts.Count - 1 || attempt == write.Acknowledgement);
        foreach (var (index, attempt) in shown.Index())
        {
            var call = index == 0 ? $"the write of {write.Label} ({write.Route})" : "the same write, which the client sent again";
            if (attempt.IsAcknowledged)
                yield return new RunEvent(attempt.To, attempt.Node, $"{attempt.Node} acknowledged {call}");
            else if (attempt.Status is { } status)
                yield return new RunEvent(attempt.From, attempt.Node, $"{attempt.Node} got {call}, and later answered {status}");
            else
                yield return new RunEvent(attempt.From, attempt.Node, $"{attempt.Node} got {call}, and did not answer");
        }
    }

    public static RunEvent Of(CheckedRead read, string route, string finding) =>
        new(read.To, read.Node, $"{read.Node} answered {route} {finding}");

    /// <summary>Adds the fault that was in effect at the first step, and the last faults and repairs between the steps.</summary>
    /// <param name="violation">It has the steps.</param>
    /// <param name="events">The events of the run, in order.</param>
    public static IReadOnlyList<RunEvent> Tell(Violation violation, IEnumerable<RunEvent> events)
    {
        var steps = violation.Steps;
        if (steps.Count == 0)
            return [];

        var first = violation.WellAt ?? steps.Min(step => step.Seconds);
        var last = steps.Max(step => step.Seconds);
        var changes = events.Where(each => each.What is Fault or Repair && each.Seconds < last).ToList();
        var inEffect = changes.Where(each => each.Seconds < first).Reverse().TakeWhile(each => each.What is Fault);
        var between = changes.Where(each => each.Seconds >= first).TakeLast(MaxFaults);
        var story = steps.Concat(inEffect).Concat(between).OrderBy(step => step.Seconds).ToList();

        var next = story.FindIndex(step => step.What is Fault && step.Seconds >= first);
        if (next > 0 && story[next].Seconds - story[next - 1].Seconds is < 1 and var gap)
        {
            var delay = gap < 0.001 ? "at once" : $"{gap * 1000:0} ms later";
            story[next] = story[next] with { Detail = $"{story[next].Detail} {delay}" };
        }

        return story;
    }
}
