using System.Text.Json.Serialization;
using ActorDist.Lab.Traffic;
using ActorDist.Management.Problems;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>A problem, a crash or a violated check of an application, as <c>troubles.js</c> reads it.</summary>
/// <param name="Key">Identifies it while its text changes.</param>
/// <param name="Problem">Its latest description.</param>
internal sealed record Trouble([property: JsonIgnore] string Key, Problem Problem)
{
    /// <summary>When the lab first saw it, in Unix milliseconds.</summary>
    public long At { get; init; }

    /// <summary>Null while it lasts.</summary>
    public long? EndedAt { get; init; }

    /// <summary>A rewound page shows this, because the latest message may have counts from later.</summary>
    public string FirstMessage { get; init; } = Problem.Message;

    /// <summary>The calls and faults that led to a violation.</summary>
    public IReadOnlyList<StoryStep> Story { get; init; } = [];

    /// <summary>A node may report several problems of one kind without an actor, so those are numbered.</summary>
    public static IEnumerable<Trouble> OfNode(string node, IEnumerable<Problem> problems) => problems
        .GroupBy(problem => $"{node} {problem.Check} {problem.Actor}", StringComparer.Ordinal)
        .SelectMany(alike => alike.Select((problem, index) => new Trouble($"{alike.Key} {index}", problem with { Node = node })));

    /// <summary>The violation that the current or last traffic has found, if any. It lasts until the next traffic starts.</summary>
    public static IEnumerable<Trouble> OfTraffic(TrafficStatus? traffic)
    {
        if (traffic?.Answers is not { Finding: { } finding } answers)
            return [];

        var check = answers switch
        {
            { Lost: > 0 } => "lost",
            { Repeated: > 0 } => "repeated",
            _ => "violated",
        };
        var problem = new Problem(check, Actor: "", traffic.StartedAt, finding, Remedy: "");
        return [new Trouble($"traffic {traffic.StartedAt:O}", problem) { Story = answers.Story }];
    }
}
