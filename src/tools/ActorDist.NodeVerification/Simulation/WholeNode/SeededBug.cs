namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>An entry of <c>tests/seeded-bugs.txt</c>, without its edits.</summary>
/// <param name="Name">The name of its switch.</param>
/// <param name="Checks">The checks that can notice it.</param>
/// <param name="Promises">Quotations from the documentation that it makes untrue.</param>
internal sealed record SeededBug(string Name, string[] Checks, string[] Promises)
{
    public static IEnumerable<SeededBug> Parse(string text) => text.Split("\nbug ").Skip(1).Select(entry => new SeededBug(
        entry.Split(':')[0], [.. Values(entry, "by ").SelectMany(line => line.Split(' '))], [.. Values(entry, "breaks ")]));

    public static IEnumerable<string> Values(string text, string keyword) =>
        text.Split('\n').Where(line => line.StartsWith(keyword, StringComparison.Ordinal)).Select(line => line[keyword.Length..].Trim());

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
}
