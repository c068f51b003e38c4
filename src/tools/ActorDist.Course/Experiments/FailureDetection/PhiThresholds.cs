using System.Globalization;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation;
using ActorDist.Verification.Judgements;
using Akka.Remote;

namespace ActorDist.Course.Experiments.FailureDetection;

/// <summary>
/// Measures the threshold trade-off of Akka.Remote's phi accrual failure detector (Hayashibara et al., SRDS 2004) on simulated heartbeats.
/// Uses the metrics of Chen, Toueg and Aguilera: detection time, mistake rate and mistake duration.
/// </summary>
internal sealed class PhiThresholds : ISimulatedExperiment
{
    private const int Processes = 40;
    private const int HeartbeatsEach = 500;
    private const int Samples = 1000;
    private static readonly double[] Thresholds = [0.5, 1, 2, 4, 8, 12, 16];
    private static readonly TimeSpan LeastDeviation = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromMilliseconds(Heartbeats.Interval);

    private readonly Func<double, Clock, FailureDetector> _create;

    /// <summary>The experiment with Akka's detector.</summary>
    public PhiThresholds()
        : this(Phi)
    {
    }

    /// <summary>Uses a custom detector, created from a threshold and a clock.</summary>
    public PhiThresholds(Func<double, Clock, FailureDetector> create) => _create = create;

    /// <inheritdoc/>
    public string Name => "phi";

    /// <inheritdoc/>
    public string Claim => "A higher phi threshold causes fewer false suspicions but detects a crash later. No threshold is best at both.";

    /// <inheritdoc/>
    public string Explanation =>
        "A late heartbeat and a crash look the same until the heartbeat arrives. A higher threshold waits longer in both cases.";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, ISimulatedExperiment> Mutants => new Dictionary<string, ISimulatedExperiment>(StringComparer.Ordinal)
    {
        ["fixed timeout instead of phi"] = new PhiThresholds((_, clock) => new DeadlineFailureDetector(HeartbeatInterval, HeartbeatInterval, clock)),
        ["clock of the detector stands still"] = new PhiThresholds((threshold, _) => Phi(threshold, () => 0)),
    };

    /// <inheritdoc/>
    public Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation)
    {
        run.Phase("heartbeats");
        var random = new SeededRandom(seed);
        var processes = Enumerable.Range(0, Processes).Select(_ => Heartbeats.Of(random, HeartbeatsEach)).ToList();
        var alive = processes.Sum(process => process.Crash) / 1000.0;
        run.Say("alive", string.Create(
            CultureInfo.InvariantCulture,
                $"{Processes} processes run for {alive:0} s in total, with a heartbeat every {Heartbeats.Interval} ms, and then crash"));

        run.Phase("detectors");
        var rows = new List<ThresholdRow>();
        foreach (var threshold in Thresholds)
        {
            cancellation.ThrowIfCancellationRequested();
            var results = processes.ConvertAll(process => DetectorTrial.Judge(process, clock => _create(threshold, clock)));
            if (results.Find(result => result.Judgement.Verdict != Verdict.Held) is { } missed)
                return Task.FromResult(Finding.Violated(string.Create(CultureInfo.InvariantCulture, $"threshold {threshold}: {missed.Judgement.Sentence}")));
            rows.Add(ThresholdRow.Of(threshold, results, alive));
            run.Timeline.Bar("False suspicions", $"threshold {threshold}", rows[^1].Mistakes);
            run.Timeline.Bar("Mean time to detect a crash (ms)", $"threshold {threshold}", rows[^1].MeanDetection);
        }

        run.Measured(new RunTable(
            "False suspicions and detection time by phi threshold", ThresholdRow.Columns, [.. rows.Select(row => row.Cells)]));
        var (first, last) = (rows[0], rows[^1]);
        (string, long)[] counts =
        [
            ("crashes", Processes), ("seconds alive", (long)alive), ("thresholds", rows.Count), ("mistakes at the lowest", first.Mistakes),
            ("mistakes at the highest", last.Mistakes), ("mean detection at the lowest in ms", first.MeanDetection),
            ("mean detection at the highest in ms", last.MeanDetection),
        ];
        var against = rows.Zip(rows.Skip(1)).FirstOrDefault(pair =>
            pair.Second.Mistakes > pair.First.Mistakes || pair.Second.MeanDetection < pair.First.MeanDetection);
        return Task.FromResult(
            against is ({ } low, { } high) ? Finding.Violated(string.Create(
                CultureInfo.InvariantCulture,
                $"threshold {high.Threshold} had {high.Mistakes} false suspicions and took {high.MeanDetection} ms, while {low.Threshold} "
                + $"had {low.Mistakes} and took {low.MeanDetection} ms"), counts)
            : first.Mistakes == 0 ? Finding.Unknown("no threshold had a false suspicion, because the heartbeats were too regular", counts)
            : first.Mistakes == last.Mistakes ? Finding.Violated($"every threshold had the same {first.Mistakes} false suspicions", counts)
            : first.MeanDetection == last.MeanDetection ? Finding.Violated($"every threshold detected a crash after the same {first.MeanDetection} ms", counts)
            : Finding.Held(counts) with
            {
                Summary = $"Raising the threshold from {first.Threshold} to {last.Threshold} cut false suspicions from {first.Mistakes} "
                    + $"to {last.Mistakes} and slowed detection from {first.MeanDetection} to {last.MeanDetection} ms.",
            });
    }

    private static PhiAccrualFailureDetector Phi(double threshold, Clock clock) =>
        new(threshold, Samples, LeastDeviation, TimeSpan.Zero, HeartbeatInterval, clock);
}
