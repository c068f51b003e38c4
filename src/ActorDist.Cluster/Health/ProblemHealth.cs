using ActorDist.Management.Problems;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Reports the problems of this node's actors to the doctor.</summary>
internal static class ProblemHealth
{
    /// <summary>The doctor has more exact checks for membership and for regions without a coordinator.</summary>
    public static bool IsCheck(string check) =>
        check is not (ProblemChecks.Membership or ProblemChecks.Region) && ProblemChecks.All.Contains(check, StringComparer.Ordinal);

    public static IEnumerable<HealthFinding> Check(ActorSystem system) => ProblemWatch.Of(system).Problems
        .Where(problem => IsCheck(problem.Check))
        .Select(problem => new HealthFinding(problem.Check, HealthStatus.Warning, problem.Describe(), problem.Remedy));
}
