namespace ActorDist.Lab.Simulation.WholeNode;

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

    /// <summary>The seeds that reached the switch and ran one of the checks. Cheap seeds with many hits come first.</summary>
    public IEnumerable<int> SeedsToTry(IEnumerable<ClusterOutcome> runs) =>
        from run in runs
        let hits = run.Switches?.GetValueOrDefault(Name) ?? 0
        where hits > 0 && Checks.Any(check => run.Checks.GetValueOrDefault(check)?.Ran > 0)
        orderby Math.Log(1 + hits) / run.CpuSeconds descending
        select run.Seed;
}
