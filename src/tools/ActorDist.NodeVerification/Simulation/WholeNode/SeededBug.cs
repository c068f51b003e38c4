namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>An entry of <c>tests/seeded-bugs.txt</c>, without its edits.</summary>
/// <param name="Name">The name of its switch.</param>
/// <param name="Checks">The checks that can notice it.</param>
/// <param name="Plans">The regression plans that must be violated while it is on.</param>
internal sealed record SeededBug(string Name, string[] Checks, string[] Plans)
{
    public static IEnumerable<SeededBug> Parse(string text) => text.Split("\nbug ").Skip(1)
        .Select(entry => new SeededBug(entry.Split(':')[0], Words(entry, "by "), Words(entry, "plan ")));

    public static async Task<IReadOnlyList<SeededBug>> ReadAsync(string file, IEnumerable<string> names) =>
        [.. Parse(await File.ReadAllTextAsync(file)).IntersectBy(names, bug => bug.Name, StringComparer.Ordinal)];

    /// <summary>
    /// The seeds that reached the switch and ran one of the checks. The first is cheap, because most bugs show at once. The others have the
    /// most hits per CPU second, because a race needs many attempts.
    /// </summary>
    public IEnumerable<int> SeedsToTry(IEnumerable<ClusterOutcome> runs)
    {
        var able = runs.Where(run => Hits(run) > 0 && Checks.Any(check => run.Checks.GetValueOrDefault(check)?.Ran > 0)).ToList();
        return Best(hits => Math.Log(1 + hits)).Take(1).Union(Best(hits => hits));

        IEnumerable<int> Best(Func<int, double> worth) =>
            able.OrderByDescending(run => worth(Hits(run)) / run.CpuSeconds).Select(run => run.Seed);

        int Hits(ClusterOutcome run) => run.Switches?.GetValueOrDefault(Name) ?? 0;
    }

    private static string[] Words(string entry, string keyword) =>
    [
        .. entry.Split('\n').Where(line => line.StartsWith(keyword, StringComparison.Ordinal))
            .SelectMany(line => line[keyword.Length..].Trim().Split(' ')),
    ];
}
