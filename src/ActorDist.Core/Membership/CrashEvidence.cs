using static ActorDist.Core.Membership.EvidenceProtocol;

namespace ActorDist.Core.Membership;

/// <summary>
/// Distinguishes a crash from a pause, a slow network or a partition. A killed process's connections close at once and its port refuses new
/// ones. A paused process keeps its port open, and a partitioned one is silent. A member that loses a connection probes the port several
/// times and votes. If a majority sees refusals and no member vetoes, the first unsuspected member downs the crashed one. All other cases
/// are left to the split-brain resolver, so this only speeds up its decision. <para>The majority is counted over all <see cref="Voters"/>,
/// including suspects, so two sides cannot both have one. One report of a reply or an open port is a veto. A single successful connection
/// without a reply proves nothing, because an exiting process closes its connections before its listener. A single refusal proves nothing
/// either.</para> <para>A veto is assumed to arrive within <see cref="EvidenceOptions.Patience"/> of the majority. If it is later, a live
/// member may be downed. The registers' fencing then rejects its actions, as after any false suspicion.</para>
/// </summary>
/// <param name="self">This member.</param>
/// <param name="options">The timing settings.</param>
internal sealed class CrashEvidence(MemberKey self, EvidenceOptions options)
{
    private readonly Dictionary<MemberKey, EvidenceCase> _cases = [];
    private readonly HashSet<MemberKey> _announcedExit = [];
    private readonly List<Output> _outputs = [];
    private MemberStanding[] _counted = [];
    private TimeSpan _now;
    private TimeSpan? _spokeUpAt;

    /// <summary>
    /// Selects the members whose majority decides, given those that are Up, Leaving or Exiting and those that saw a refusal. By default
    /// all. Any member can veto.
    /// </summary>
    internal Func<IReadOnlyList<MemberKey>, IReadOnlySet<MemberKey>, IReadOnlyList<MemberKey>> Voters { get; init; } =
        static (members, _) => members;

    /// <summary>When the next <see cref="Tick"/> is due, or null if no timer is pending.</summary>
    public TimeSpan? NextTick
    {
        get
        {
            TimeSpan? next = null;
            foreach (var open in _cases.Values)
            {
                next = Earlier(next, open.NextProbe);
                next = Earlier(next, open.ActedAt is { } acted ? acted + options.RetryAfter : open.MajoritySince + options.Patience);
            }

            // An expired timer means that the case awaits another event, such as a peer's decision, so poll instead of spinning.
            if (next is { } at && at <= _now)
                return _now + options.RefusalPause;
            return next;
        }
    }

    /// <summary>The evidence on each member that this node is probing, in address order.</summary>
    public IReadOnlyList<EvidenceReport> Reports =>
    [
        .. _counted
            .Where(member => _cases.GetValueOrDefault(member.Key)?.Reason is not null)
            .Select(member => Report(member.Key, _cases[member.Key])),
    ];

    /// <summary>Handles one input and returns the actions to perform, in order. The time must come from a monotonic clock.</summary>
    public IReadOnlyList<Output> Step(Input input, TimeSpan now)
    {
        _outputs.Clear();
        _now = now;
        switch (input)
        {
            case MembersChanged changed:
                Change(changed.Members);
                break;
            case ConnectionLost lost:
                Suspect(lost.Member, lost.Reason, lostConnection: true);
                break;
            case Probed probed:
                Judge(probed);
                break;
            case VoteReceived vote:
                Hear(vote);
                break;
            case LifeSign sign:
                HearFrom(sign);
                break;
            case ExitAnnounced exit when IsCounted(exit.Member):
                _announcedExit.Add(exit.Member);
                break;
            case DecisionReceived decision when IsCounted(decision.By) && _cases.TryGetValue(decision.About, out var about):
                about.DecidedBy = decision.By;
                break;
        }

        ProbeWhatIsDue();
        Forget();
        foreach (var member in _counted)
        {
            if (_cases.TryGetValue(member.Key, out var open))
                Decide(member.Key, open);
        }

        return [.. _outputs];
    }

    private void Change(IReadOnlyList<MemberStanding> members)
    {
        _counted = [.. members.Where(member => member.IsCounted)];
        _announcedExit.RemoveWhere(member => !IsCounted(member));
        foreach (var (member, open) in _cases)
        {
            open.Forget(vote => !IsCounted(vote.From));
            if (!IsCounted(member))
                _cases.Remove(member);
        }

        foreach (var member in _counted.Where(member => member.IsUnreachable && _cases.GetValueOrDefault(member.Key)?.Reason is null))
            Suspect(member.Key, "reported unreachable by a failure detector");
    }

    private void Suspect(MemberKey member, string reason, bool lostConnection = false)
    {
        if (member == self || !IsCounted(self) || !IsCounted(member))
            return;
        var open = Case(member);
        if (open.Reason is null)
            open.LostConnection = lostConnection;
        open.Reason ??= reason;
        LookAgain(open);
    }

    /// <summary>Begins a round unless one is under way or has just ended.</summary>
    private void LookAgain(EvidenceCase open)
    {
        var hasJustEnded = open.HasFinishedARound && _now - open.RoundEnded < options.RefusalPause;
        if (!open.IsInRound && !hasJustEnded)
            open.NextProbe = _now;
    }

    private void ProbeWhatIsDue()
    {
        foreach (var (member, open) in _cases)
        {
            if (open.Reason is null || open.NextProbe is not { } due || due > _now)
                continue;
            if (!open.IsInRound)
            {
                open.BeginRound();
                _outputs.Add(new AskForLife(member, open.Round));
            }

            open.NextProbe = null;
            _outputs.Add(new Probe(member, ++open.Attempt));
        }
    }

    private void Judge(Probed probed)
    {
        if (!_cases.TryGetValue(probed.Member, out var open) || !open.IsInRound || probed.Attempt != open.Attempt)
            return;
        if (probed.Result != ProbeResult.Refused)
            open.Refusals = 0;
        if (probed.Result != ProbeResult.Silent)
            open.Silences = 0;
        switch (probed.Result)
        {
            case ProbeResult.Hello:
                EndRound(probed.Member, open, Finding.Alive);
                break;
            case ProbeResult.OtherIncarnation:
                EndRound(probed.Member, open, Finding.Refused);
                break;
            case ProbeResult.Refused when ++open.Refusals >= options.Refusals:
                EndRound(probed.Member, open, Finding.Refused);
                break;
            case ProbeResult.Silent when ++open.Silences >= 2:
                EndRound(probed.Member, open, Finding.Open);
                break;
            case ProbeResult.Reset when ++open.Resets >= options.Resets:
            case ProbeResult.Ambiguous:
                EndRound(probed.Member, open, found: null);
                break;
            case ProbeResult.Silent:
                open.NextProbe = _now + options.SilencePause;
                break;
            default:
                open.NextProbe = _now + options.RefusalPause;
                break;
        }
    }

    private void EndRound(MemberKey member, EvidenceCase open, Finding? found)
    {
        // A reply in this round proves that the member is alive, even if its port refused the probe.
        var own = open.LifeRound == open.Round ? Finding.Alive : found;
        var rest = options.Rests[Math.Min(open.Round, options.Rests.Count) - 1];
        open.EndRound(own, _now, _now + rest);
        if (own is { } finding)
            Vote(member, open, finding);
    }

    private void Vote(MemberKey member, EvidenceCase open, Finding finding)
    {
        open.Note(self, finding, _now);
        _outputs.Add(new CastVote(member, finding));
    }

    private void Hear(VoteReceived vote)
    {
        if (!IsCounted(vote.From) || vote.From == self)
            return;
        if (vote.About == self)
        {
            SpeakUp(vote.Finding);
            return;
        }

        var accusesItself = vote.From == vote.About && vote.Finding != Finding.Alive;
        if (!IsCounted(vote.About) || accusesItself)
            return;
        var open = Case(vote.About);
        open.Note(vote.From, vote.Finding, _now);
        if (vote.Finding == Finding.Refused && open.Own != Finding.Refused)
            Suspect(vote.About, "its port refused another member");
    }

    /// <summary>Answers a vote that this member has crashed by announcing that it is alive, at most once per refusal pause.</summary>
    private void SpeakUp(Finding finding)
    {
        if (finding != Finding.Refused || _now - _spokeUpAt < options.RefusalPause)
            return;
        _spokeUpAt = _now;
        _outputs.Add(new CastVote(self, Finding.Alive));
    }

    private void HearFrom(LifeSign sign)
    {
        if (!_cases.TryGetValue(sign.Member, out var open) || sign.Round > open.Round || sign.Round <= open.LifeRound)
            return;
        open.LifeRound = sign.Round;
        open.Revive();
        Vote(sign.Member, open, Finding.Alive);
    }

    private void Forget()
    {
        foreach (var (member, open) in _cases)
        {
            open.Forget(vote => _now - vote.At >= options.Fresh);
            if (MayClose(member, open))
                _cases.Remove(member);
        }
    }

    private bool MayClose(MemberKey member, EvidenceCase open)
    {
        // This node is not probing, so the case only holds the votes of others.
        if (open.Reason is null)
            return !open.Votes.Any();

        var isQuiet = !open.IsInRound && open.QuietRounds >= options.QuietRounds;
        if (!isQuiet || IsUnreachable(member))
            return false;
        return !open.Votes.Any(vote => vote.Finding == Finding.Refused);
    }

    private void Decide(MemberKey member, EvidenceCase open)
    {
        var refused = open.Votes.Where(vote => vote.Finding == Finding.Refused).Select(vote => vote.From).ToHashSet();
        var voters = Voters([.. _counted.Select(other => other.Key)], refused);
        if (voters.Count(refused.Contains) <= voters.Count / 2 || open.Votes.Any(vote => !refused.Contains(vote.From)) || !IsCounted(self))
        {
            open.MajoritySince = null;
            return;
        }

        // A process that stops cleanly often ends just before the leader removes it. Downing it would report a crash.
        if (MayHaveExited(member))
            open.GraceEndsAt ??= _now + options.ExitGrace;
        if (_now < open.GraceEndsAt)
        {
            open.MajoritySince = null;
            return;
        }

        open.MajoritySince ??= _now;
        if (_now - open.ActedAt < options.RetryAfter)
            return;
        // Wait for suspects' votes too. A wrongly suspected node may be the only one that can reach the member.
        if (_now - open.MajoritySince < options.Patience && _counted.Any(other => other.Key != member && !HasVoted(other.Key)))
            return;
        var decider = _counted.First(other => other.Key != member && !IsSuspect(other.Key)).Key;
        if (decider != self)
        {
            // The decider may be paused, or may have crashed before announcing its decision, so probe it too.
            if (_now - open.MajoritySince >= options.RetryAfter && _cases.GetValueOrDefault(decider)?.Reason is null)
                Suspect(decider, "it has not decided on the evidence of another crash");
            return;
        }

        open.ActedAt = _now;
        open.DecidedBy = self;
        _outputs.Add(new TerminateAndDown(member));

        bool HasVoted(MemberKey other) => open.Votes.Any(vote => vote.From == other);
    }

    private EvidenceReport Report(MemberKey member, EvidenceCase open)
    {
        MemberKey[] refusedBy = [.. Voters(Finding.Refused)];
        MemberKey[] vetoedBy = [.. Voters(Finding.Open), .. Voters(Finding.Alive)];
        var state = open switch
        {
            { DecidedBy: not null } => EvidenceState.Decided,
            _ when vetoedBy.Length > 0 => EvidenceState.Vetoed,
            _ when refusedBy.Length > 0 => EvidenceState.Refused,
            { HasFinishedARound: true } => EvidenceState.Ambiguous,
            _ => EvidenceState.Probing,
        };
        return new EvidenceReport(member, state, open.Reason!, refusedBy, vetoedBy, open.DecidedBy)
        {
            LostConnection = open.LostConnection,
        };

        IEnumerable<MemberKey> Voters(Finding finding) => _counted
            .Where(other => open.Votes.Any(vote => vote.From == other.Key && vote.Finding == finding)).Select(other => other.Key);
    }

    private EvidenceCase Case(MemberKey member)
    {
        if (!_cases.TryGetValue(member, out var open))
            _cases.Add(member, open = new EvidenceCase());
        return open;
    }

    private bool IsCounted(MemberKey member) => Array.Exists(_counted, other => other.Key == member);

    private bool IsUnreachable(MemberKey member) => Array.Exists(_counted, other => other.Key == member && other.IsUnreachable);

    private bool IsExiting(MemberKey member) => Array.Exists(_counted, other => other.Key == member && other.IsExiting);

    private bool MayHaveExited(MemberKey member)
    {
        // A member also announces its exit if leaving timed out. The leader cannot remove it unless it is Exiting.
        if (!IsExiting(member))
            return false;

        // An exiting node is sent no announcements, so it cannot tell a clean stop from a crash.
        return _announcedExit.Contains(member) || IsExiting(self);
    }

    private bool IsSuspect(MemberKey member) => _cases.TryGetValue(member, out var open) && open.IsSuspect;

    private static TimeSpan? Earlier(TimeSpan? one, TimeSpan? other)
    {
        if (one is null)
            return other;
        return other < one ? other : one;
    }
}
