namespace ActorDist.Core.Membership;

/// <summary>The timing and thresholds of <see cref="CrashEvidence"/>.</summary>
internal sealed record EvidenceOptions
{
    /// <summary>Consecutive refused connections required to vote that a member has crashed.</summary>
    public int Refusals { get; init; } = 3;

    /// <summary>The delay before the next probe after a refusal or a reset.</summary>
    public TimeSpan RefusalPause { get; init; } = TimeSpan.FromMilliseconds(40);

    /// <summary>The delay between the two silent connections required for a veto. The first may have reached an exiting process.</summary>
    public TimeSpan SilencePause { get; init; } = TimeSpan.FromMilliseconds(60);

    /// <summary>The delays between successive probe rounds. The last one repeats.</summary>
    public IReadOnlyList<TimeSpan> Rests { get; init; } =
        [TimeSpan.FromMilliseconds(300), TimeSpan.FromMilliseconds(600), TimeSpan.FromMilliseconds(900)];

    /// <summary>How long a vote is valid. It must exceed the longest delay between rounds, so that repeated votes do not lapse.</summary>
    public TimeSpan Fresh { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long to wait for the remaining votes once a majority agrees, since any member can still veto.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>How long the decider waits before downing a member again if it is still present.</summary>
    public TimeSpan RetryAfter { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long the leader has to remove a member that has exited. It first needs the others' gossip, which they send once a second to a
    /// random peer, so several rounds in a row can go to the exited member.
    /// </summary>
    internal TimeSpan ExitGrace { get; init; } = TimeSpan.FromSeconds(6);

    /// <summary>Resets in one round before it ends without a finding.</summary>
    public int Resets { get; init; } = 5;

    /// <summary>Consecutive rounds without a refusal after which probing stops, unless the member is unreachable.</summary>
    public int QuietRounds { get; init; } = 3;
}
