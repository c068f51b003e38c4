namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>
/// The frameworks and dependency versions that the libraries accept. A later release may widen a range, but a narrower one fails the
/// restore of applications that use an excluded version.
/// </summary>
internal static class DependencyBounds
{
    /// <summary>One item for each library and framework. Its facts look like <c>Akka [1.5.73, 1.6.0)</c>.</summary>
    public static Surface OfLibraries()
    {
        var surface = new Surface();
        foreach (var library in PackedProject.All.Where(project => project.IsLibrary))
        {
            foreach (var framework in library.Frameworks)
                surface.Add($"{library.Name} {framework}", library.Dependencies(framework).Select(each => $"{each.Id} {each.Range}"));
        }

        return surface;
    }

    /// <summary>Whether today's dependencies accept every version in a released one. A dropped dependency accepts any version.</summary>
    public static bool StillAccept(string released, IReadOnlySet<string> current)
    {
        var before = Dependency.Parse(released);
        return current.Select(Dependency.Parse)
            .Where(now => string.Equals(now.Id, before.Id, StringComparison.Ordinal))
            .All(now => now.Lowest <= before.Lowest && now.Limit >= before.Limit);
    }

    private sealed record Dependency(string Id, Version Lowest, Version Limit)
    {
        private static readonly Version Unlimited = new(int.MaxValue, 0);

        public static Dependency Parse(string fact) => fact.Split(" [") switch
        {
            [var id, [.. var bounds, ')']] when bounds.Split(", ") is [var lowest, var limit] =>
                new Dependency(id, Version.Parse(lowest), limit is "" ? Unlimited : Version.Parse(limit)),
            _ => throw new FormatException($"A library's dependency must have the range [LOWEST, ) or [LOWEST, LIMIT), but is '{fact}'."),
        };
    }
}
