namespace ActorDist.Core.Membership;

/// <summary>The <see cref="CrashEvidence"/> on one member: the votes received and the state of this node's probes.</summary>
internal sealed class EvidenceCase
{
    private readonly List<Vote> _votes = [];

    /// <summary>Why this node is probing the member, or null if it has only received votes.</summary>
    public string? Reason { get; set; }

    /// <summary>Whether that reason is a lost connection.</summary>
    public bool LostConnection { get; set; }

    public int Round { get; private set; }

    /// <summary>The current probe's number. Results of older probes are ignored.</summary>
    public int Attempt { get; set; }

    public bool IsInRound { get; private set; }

    public int Refusals { get; set; }

    public int Silences { get; set; }

    public int Resets { get; set; }

    /// <summary>The last round in which the member answered a liveness request.</summary>
    public int LifeRound { get; set; }

    /// <summary>When the next probe is due; null while one is under way.</summary>
    public TimeSpan? NextProbe { get; set; }

    public TimeSpan RoundEnded { get; private set; }

    /// <summary>The last round's finding. Null if no round has ended or it was inconclusive.</summary>
    public Finding? Own { get; private set; }

    public bool HasFinishedARound { get; private set; }

    /// <summary>The number of consecutive probe rounds without evidence of a crash.</summary>
    public int QuietRounds { get; private set; }

    public TimeSpan? MajoritySince { get; set; }

    /// <summary>Set once a majority has found the port closed after a clean exit. The member is not downed before this time.</summary>
    public TimeSpan? GraceEndsAt { get; set; }

    public TimeSpan? ActedAt { get; set; }

    public MemberKey? DecidedBy { get; set; }

    public IEnumerable<Vote> Votes => _votes;

    /// <summary>Whether the last round found no sign of life. A suspect cannot be the decider.</summary>
    public bool IsSuspect => HasFinishedARound && Own != Finding.Alive;

    /// <summary>Records a vote, which replaces that member's earlier one.</summary>
    public void Note(MemberKey from, Finding finding, TimeSpan now)
    {
        Forget(vote => vote.From == from);
        _votes.Add(new Vote(from, finding, now));
    }

    public void Forget(Predicate<Vote> which) => _votes.RemoveAll(which);

    public void BeginRound()
    {
        Round++;
        IsInRound = true;
        Refusals = 0;
        Silences = 0;
        Resets = 0;
    }

    public void EndRound(Finding? own, TimeSpan now, TimeSpan next)
    {
        IsInRound = false;
        HasFinishedARound = true;
        Own = own;
        QuietRounds = own is Finding.Refused ? 0 : QuietRounds + 1;
        RoundEnded = now;
        NextProbe = next;
    }

    /// <summary>Marks the member as alive without waiting for the round to end.</summary>
    public void Revive()
    {
        Own = Finding.Alive;
        HasFinishedARound = true;
    }

    /// <remarks>
    /// A class, because LINQ is precompiled only for reference types. For a struct, the first failover would wait for the JIT.
    /// </remarks>
    public sealed record Vote(MemberKey From, Finding Finding, TimeSpan At);
}
