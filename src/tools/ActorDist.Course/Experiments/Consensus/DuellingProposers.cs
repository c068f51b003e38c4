using ActorDist.Core.Consensus.Proposing;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Consensus;

/// <summary>
/// Illustrates Fischer, Lynch and Paterson (JACM 1985): no deterministic consensus protocol terminates in every asynchronous run if one
/// process may fail. Shows a CASPaxos livelock without failures, which randomised backoff ends with probability one once delays are
/// bounded.
/// </summary>
internal sealed class DuellingProposers : ISimulatedExperiment
{
    private const int Ballots = 1000;
    private const int Seeds = 200;
    private const long ShortestBackoff = 4;
    private const long LongestBackoff = 100;

    private readonly Func<Func<double>, IBackoff> _backoff;

    /// <summary>Uses the replicas' real backoff.</summary>
    public DuellingProposers()
        : this(unit => new JitteredBackoff(ShortestBackoff, LongestBackoff, unit))
    {
    }

    /// <summary>Uses a custom backoff, created from a uniform random source in [0, 1).</summary>
    public DuellingProposers(Func<Func<double>, IBackoff> backoff) => _backoff = backoff;

    /// <inheritdoc/>
    public string Name => "flp";

    /// <inheritdoc/>
    public string Claim =>
        "Under a fair but unlucky schedule two proposers pre-empt each other for 1,000 ballots and none is chosen; with randomised backoff they decide.";

    /// <inheritdoc/>
    public string Explanation =>
        "Each new ballot makes the acceptors reject the other proposer's earlier one, and an unlucky schedule can repeat that for "
        + "ever. A random wait eventually gives one proposer the time to finish.";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, ISimulatedExperiment> Mutants => new Dictionary<string, ISimulatedExperiment>(StringComparer.Ordinal)
    {
        ["backoff not randomised"] = new DuellingProposers(_ => new AtOnce()),
    };

    /// <inheritdoc/>
    public Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation)
    {
        run.Say("schedule", $"accepts travel {DuelSchedule.AcceptDelay} ms longer than other messages, which take 1 ms. No message is lost and no node fails");
        run.Phase("without-backoff");
        var without = Duel.Run(seed, _ => new AtOnce(), Ballots);
        run.Say("duel", $"{without.Prepared} ballots in {without.Milliseconds} ms, {without.Proposed} promised by a majority, {without.Chosen} chosen");

        run.Phase("randomised-backoff");
        var with = new List<DuelResult>(Seeds);
        for (var i = 0; i < Seeds && with.TrueForAll(duel => duel.IsDecided); i++)
        {
            cancellation.ThrowIfCancellationRequested();
            with.Add(Duel.Run(unchecked(seed + i), _backoff, Ballots));
        }

        DuelTimeline.Draw(run.Timeline, seed, without, with.MaxBy(duel => duel.Prepared)!);
        run.Say("decided", $"{with.Count(duel => duel.IsDecided)} of {with.Count} duels, the longest after {with.Max(duel => duel.Milliseconds)} ms");
        run.Measured(new RunTable(
            "Duelling proposers, with and without backoff",
            ["backoff", "duels", "decided", "ballots begun, median", "most", "ms until both are answered, median", "most"],
            [Row("none", [without]), Row($"random up to {ShortestBackoff} ms, doubling to {LongestBackoff} ms", with)]));

        (string, long)[] counts =
        [
            ("ballots without backoff", without.Prepared), ("promised by a majority without backoff", without.Proposed),
            ("chosen without backoff", without.Chosen), ("duels with backoff", with.Count), ("decided with backoff", with.Count(duel => duel.IsDecided)),
            ("most ballots of a duel with backoff", with.Max(duel => duel.Prepared)),
        ];
        var broken = with.Prepend(without).Select(duel => duel.Violation).FirstOrDefault(violation => violation is not null);
        var open = with.FindIndex(duel => !duel.IsDecided);
        return Task.FromResult(
            broken is not null ? Finding.Violated($"safety was violated: {broken}", counts)
            : open >= 0 ? Finding.Violated($"with backoff and seed {unchecked(seed + open)} nothing was decided in {with[open].Prepared} ballots", counts)
            : without.Chosen > 0 ? Finding.Unknown($"the schedule was not unlucky enough: a ballot was chosen after {without.Milliseconds} ms", counts)
            : Finding.Held(counts) with
            {
                Summary = $"Without backoff {without.Prepared} ballots chose nothing, and with random backoff "
                    + $"all {with.Count} duels ended within {with.Max(duel => duel.Prepared)} ballots.",
            });
    }

    private static IReadOnlyList<string> Row(string backoff, List<DuelResult> duels) =>
    [
        backoff, $"{duels.Count}", $"{duels.Count(duel => duel.IsDecided)}", $"{Median(duels, duel => duel.Prepared)}", $"{duels.Max(duel => duel.Prepared)}",
        .. duels.TrueForAll(duel => duel.IsDecided)
            ? (string[])[$"{Median(duels, duel => duel.Milliseconds)}", $"{duels.Max(duel => duel.Milliseconds)}"]
            : ["never", "never"],
    ];

    private static long Median(List<DuelResult> duels, Func<DuelResult, long> of) => duels.Select(of).Order().ElementAt(duels.Count / 2);
}
