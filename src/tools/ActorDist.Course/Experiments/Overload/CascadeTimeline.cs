using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Overload;

/// <summary>Draws the seconds around the crash twice: without back-pressure, then with it.</summary>
internal static class CascadeTimeline
{
    private const string Queues = "Longest queue (requests)";
    private const int Lead = 3;
    private const int Tail = 6;
    private const int First = OverloadModel.KillAfter - Lead;

    public static void Draw(Timeline timeline, OverloadResult without, OverloadResult with)
    {
        var length = (int)without.Deaths.LastOrDefault(OverloadModel.KillAfter) + Tail - First;
        timeline.Add(new Mark(0, MarkKind.Pace, "", Value: 4));
        timeline.Add(new Mark(0, MarkKind.Threshold, Queues, Text: "out of memory", Value: OverloadModel.Memory));
        Caption(0, $"Five servers with unbounded queues share {OverloadModel.LoadPerSecond} requests a second.");
        Caption(Lead, "One server crashes. Queues grow, so clients time out and retry, which adds more load.");
        foreach (var death in without.Deaths.Take(1))
            Caption(death - First, "A survivor runs out of memory. Its load moves to the others, and they follow.");
        Caption(length, "The same load and the same crash, but now a full queue rejects new requests.");
        Draw(timeline, "unbounded", without.Seconds.Skip(First).Take(length), 0);
        Draw(timeline, "bounded", with.Seconds.Skip(First).Take(length), length);

        void Caption(double at, string text) => timeline.Add(new Mark(at, MarkKind.Caption, text));
    }

    private static void Draw(Timeline timeline, string series, IEnumerable<OverloadSecond> seconds, int at)
    {
        foreach (var second in seconds)
        {
            foreach (var (index, queue) in second.Queues.Index())
            {
                var server = $"s{index + 1}";
                timeline.Add(new Mark(at, MarkKind.Process, server, Text: queue is null ? "dead" : "up"));
                timeline.Add(new Mark(
                    at, MarkKind.Holds, server, Text: queue is null ? "" : $"{queue} queued", Value: (double?)queue / OverloadModel.Memory));
            }

            if (second.Queues.Max() is { } longest)
                timeline.Add(new Mark(at, MarkKind.Point, Queues, series, Value: longest));
            timeline.Add(new Mark(at++, MarkKind.Point, "Answered per second", series, Value: second.Answered));
        }
    }
}
