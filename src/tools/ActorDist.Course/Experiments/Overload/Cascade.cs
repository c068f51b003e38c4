using System.Globalization;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Overload;

/// <summary>Simulates a cascading failure. A dead server's load moves to the others, which survive only if they shed the excess.</summary>
internal sealed class Cascade : ISimulatedExperiment
{
    /// <summary>Half a second of queued work, well within the client timeout.</summary>
    private const int Bound = 50;

    /// <summary>The required goodput, as a share of the survivors' capacity.</summary>
    private const double Enough = 0.95;

    private const int Survivors = OverloadModel.Servers - 1;
    private readonly int? _limit;

    /// <summary>The experiment, with queues of half a second as back-pressure.</summary>
    public Cascade()
        : this(Bound)
    {
    }

    /// <summary>Uses a custom queue limit, or unbounded queues for null.</summary>
    public Cascade(int? limit) => _limit = limit;

    /// <inheritdoc/>
    public string Name => "cascade";

    /// <inheritdoc/>
    public IClusterExperiment OnProcesses => new NodeCascade();

    /// <inheritdoc/>
    public string Claim =>
        "The load of one dead server overloads the survivors one after another. With bounded queues they reject the excess and keep serving.";

    /// <inheritdoc/>
    public string Explanation =>
        "A server that accepts more work than it can finish builds a queue until it fails, and its load then moves to the rest. A "
        + "bounded queue rejects the excess instead.";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, ISimulatedExperiment> Mutants => new Dictionary<string, ISimulatedExperiment>(StringComparer.Ordinal)
    {
        ["queues without a bound"] = new Cascade(limit: null),
        ["queues longer than clients wait"] = new Cascade(OverloadModel.Patience * 5),
    };

    /// <inheritdoc/>
    public Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation)
    {
        run.Say("servers", $"{OverloadModel.Servers} at {OverloadModel.TicksPerSecond} requests/s each, under {OverloadModel.LoadPerSecond} requests/s. One crashes at {OverloadModel.KillAfter} s");
        run.Phase("without-back-pressure");
        var without = OverloadRun.Of(new OverloadModel(QueueLimit: null), seed);
        foreach (var death in without.Deaths)
            run.Say("died", string.Create(CultureInfo.InvariantCulture, $"a survivor ran out of memory at {death:0.0} s"));
        run.Phase("with-back-pressure");
        var with = OverloadRun.Of(new OverloadModel(_limit), seed);
        run.Say("lived", string.Create(CultureInfo.InvariantCulture,
            $"{with.Alive} of {Survivors} survivors, answering {with.AnsweredAtTheEnd:0} requests/s at the end"));
        CascadeTimeline.Draw(run.Timeline, without, with);
        run.Measured(new RunTable(
            "One of five servers dies",
            ["back-pressure", "survivors at the end",
                "answers/s before", "at the end", "never answered", "refused", "served too late", "longest queue"],
            [Row("none", without), Row(_limit is null ? "queues without a bound" : string.Create(CultureInfo.InvariantCulture, $"queues of {_limit}"), with)]));

        (string, long)[] counts =
        [
            ("survivors that died without back-pressure", without.Deaths.Count), ("survivors that died with it", with.Deaths.Count),
            ("answered a second at the end without", (long)without.AnsweredAtTheEnd), ("answered a second at the end with", (long)with.AnsweredAtTheEnd),
            ("served in vain without", without.Wasted), ("served in vain with", with.Wasted),
        ];
        return Task.FromResult(
            with.Deaths.Count > 0 ? Finding.Violated($"{with.Deaths.Count} survivors died in spite of back-pressure", counts)
            : with.AnsweredAtTheEnd < Enough * Survivors * OverloadModel.TicksPerSecond ? Finding.Violated(string.Create(
                CultureInfo.InvariantCulture, $"with back-pressure only {with.AnsweredAtTheEnd:0} requests/s were answered, of a capacity "
                    + $"of {Survivors * OverloadModel.TicksPerSecond}"), counts)
            : without.Deaths.Count < Survivors ? Finding.Unknown($"{without.Alive} survivors lived without back-pressure: the load was too low", counts)
            : Finding.Held(counts) with
            {
                Summary = $"With unbounded queues all {without.Deaths.Count} survivors died, and with queues of {_limit} "
                    + $"all {with.Alive} lived and answered {with.AnsweredAtTheEnd:0} requests a second.",
            });
    }

    private static IReadOnlyList<string> Row(string name, OverloadResult result) =>
    [
        name, $"{result.Alive}", result.AnsweredBefore.ToString("0", CultureInfo.InvariantCulture),
        result.AnsweredAtTheEnd.ToString("0", CultureInfo.InvariantCulture), $"{result.GaveUp}", $"{result.Refused}", $"{result.Wasted}", $"{result.LongestQueue}",
    ];
}
