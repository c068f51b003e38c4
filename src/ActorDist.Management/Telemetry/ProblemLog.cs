using ActorDist.Management.Problems;
using Microsoft.Extensions.Logging;

namespace ActorDist.Management.Telemetry;

/// <summary>Logs each problem once when it starts, and once when it ends. Not thread-safe.</summary>
internal sealed class ProblemLog(ILogger logger)
{
    public const string Category = "ActorDist.Problems";

    private static readonly EventId Started = new(1, "ProblemStarted");
    private static readonly EventId Ended = new(2, "ProblemEnded");

    private readonly Dictionary<(string Check, string Subject), Problem> _open = [];

    /// <summary>Takes all problems that a check has found.</summary>
    public void Update(IReadOnlyList<Problem> problems)
    {
        // A failed search does not show that anything has ended.
        if (!problems.Any(problem => problem.Check is ProblemChecks.Monitoring))
        {
            foreach (var key in _open.Keys.Except(problems.Select(KeyOf)).ToList())
            {
                _open.Remove(key, out var ended);
                logger.LogInformation(Ended, "Problem ended ({Check}): {Problem}", ended!.Check, ended.Describe());
            }
        }

        foreach (var problem in problems)
        {
            if (!_open.TryAdd(KeyOf(problem), problem))
                continue;
            logger.LogWarning(Started, "Problem started ({Check}): {Problem} {Remedy}", problem.Check, problem.Describe(), problem.Remedy);
        }
    }

    private static (string Check, string Subject) KeyOf(Problem problem) => (problem.Check, problem.Subject ?? problem.Actor);
}
