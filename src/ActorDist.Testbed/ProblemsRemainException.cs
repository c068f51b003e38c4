namespace ActorDist.Testbed;

/// <summary>Thrown if a cluster's problems do not clear.</summary>
public sealed class ProblemsRemainException : Exception
{
    internal ProblemsRemainException(IReadOnlyList<string> problems, TimeSpan waited)
        : base($"Problems remain after {waited.TotalSeconds:0} s:\n  {string.Join("\n  ", problems)}") => Problems = problems;

    /// <summary>One line for each problem, starting with its node's name.</summary>
    public IReadOnlyList<string> Problems { get; }
}
