using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>
/// The states that a script's model went through. A restored object must have one that was current during the backup.
/// Each step of the script may change the state at most once.
/// </summary>
/// <param name="what">Names the object in a violation.</param>
/// <param name="model">Describes the model's current state.</param>
/// <param name="read">Describes the cluster's state in the same form.</param>
internal sealed class TrackedObject(string what, Func<string> model, Func<Task<string>> read)
{
    public const string Check = "restored scripts", GrantCheck = "restored grants";

    private const string AtBackup = "at the time of the backup";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The initial state also holds for a backup from before the script.</summary>
    private readonly List<Step> _steps = [new(long.MinValue, long.MinValue, model(), model())];

    public static IEnumerable<string> Checks => [Check, GrantCheck];

    /// <summary>The time before which acknowledged steps must survive, or null if the backup may lack any of them.</summary>
    public Func<RestorePoint, long?> KeptUntil { get; init; } = point => point.Began;

    /// <summary>The session that holds a part of the state, and the model's state once that session has ended.</summary>
    public (TimeSpan Opened, TimeSpan Lease, Func<string> Released)? Session { get; init; }

    /// <summary>How long a read may miss the restored state, if it is only eventually consistent.</summary>
    public TimeSpan? Lag { get; init; }

    public void BeginStep(long now) => _steps.Add(new Step(now, long.MaxValue, State: null, Released: null));

    public void EndStep(long now)
    {
        if (_steps[^1].State is null)
            _steps[^1] = new Step(_steps[^1].Began, now, model(), (Session?.Released ?? model)());
    }

    /// <summary>Returns the violation, or null.</summary>
    public async Task<string?> CompareAsync(WorkloadPlace place, RestorePoint point)
    {
        var kept = KeptUntil(point);
        var steps = _steps.Skip(_steps.FindLastIndex(step => step.Ended < kept)).TakeWhile(step => step.Began <= point.Ended).ToList();
        var isUnknown = kept is null || (steps.Exists(step => step.State is null) && place.Faults.Waives(Exemption.UndecidedStep));
        place.Checks.Add(Check, isWaived: isUnknown);
        if (isUnknown)
            return null;

        var (held, released) = (steps.ConvertAll(step => step.State), steps.ConvertAll(step => step.Released));
        if (Lag is { } lag)
            return await AwaitAsync(held, AtBackup, lag);
        var first = await read();
        if (Session is not var (opened, lease, _))
            return Differs(first, held, AtBackup);
        var isLeased = point.Ended < (opened + lease).TotalNanoseconds && place.Run.Now < point.Restored + lease.TotalNanoseconds;
        place.Checks.Add(GrantCheck, isWaived: !isLeased && place.Faults.Waives(Exemption.ExpiredGrant));
        return Differs(first, isLeased ? held : [.. held, .. released], AtBackup)
            ?? await AwaitAsync(released, "after its session has ended", lease * 2);
    }

    private Task<string?> AwaitAsync(List<string?> expected, string when, TimeSpan timeout) =>
        Polling.UntilNoProblemAsync(async () => Differs(await read(), expected, when), timeout, Interval, CancellationToken.None);

    private string? Differs(string actual, List<string?> expected, string when) => expected.Contains(actual, StringComparer.Ordinal)
        ? null
        : $"{what} is '{actual}', but the model has '{string.Join("' or '", expected.Distinct(StringComparer.Ordinal))}' {when}";

    private sealed record Step(long Began, long Ended, string? State, string? Released);
}
