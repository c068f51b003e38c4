namespace ActorDist.Course.KillMatrix;

/// <summary>The results of all mutant and experiment pairs, in run order.</summary>
internal sealed record Matrix(IReadOnlyList<MutantTrial> Meetings)
{
    /// <summary>Mutants that no experiment caught.</summary>
    public IReadOnlyList<string> Escaped => WithoutCatch(meeting => meeting.Mutant);

    /// <summary>Experiments that caught no mutant. Their claims may hold vacuously.</summary>
    public IReadOnlyList<string> Blind => WithoutCatch(meeting => meeting.Catcher);

    /// <summary>Whether every mutant was caught and every experiment caught one.</summary>
    public bool IsFull => Meetings.Count > 0 && Escaped.Count == 0 && Blind.Count == 0;

    private List<string> WithoutCatch(Func<MutantTrial, string> by) =>
        [.. Meetings.GroupBy(by, StringComparer.Ordinal).Where(group => !group.Any(meeting => meeting.IsCaught)).Select(group => group.Key)];
}
