using ActorDist.Management.Problems;

namespace ActorDist.Management.Overview;

/// <summary>The problems of a whole cluster, as the dashboard and the doctor show them.</summary>
/// <param name="Problems">Causes come before their symptoms.</param>
/// <param name="Unchecked">The members that run without the search for problems.</param>
internal sealed record ProblemList(IReadOnlyList<Problem> Problems, IReadOnlyList<string> Unchecked)
{
    public static ProblemList Of(IReadOnlyCollection<NodeReport> reports)
    {
        var problems = reports.SelectMany(report => report.Problems?.Select(problem => problem with { Node = report.Node }) ?? []);
        var others = reports.Where(report => report.Problems is null).Select(report => report.Node);
        return new ProblemList([.. ProblemChecks.Sorted(problems)], [.. others.Order(StringComparer.Ordinal)]);
    }
}
