using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>
/// Coordinates a get. It asks all replicas and returns the merge of a quorum's replies. Stale replicas are repaired once all have replied
/// or the linger time ends. With blocking repair, the result is written back before it is returned. In a session, the get retries until the
/// replies cover the session's context.
/// </summary>
internal sealed class GetRequest(
    ICoordinatorPort port,
    QuorumReplicaOptions options,
    AnswerTimes times,
    QuorumRequest request,
    RequestSettings settings,
    long number,
    Action repaired)
    : CoordinatedRequest(port, options, times, request, settings, number)
{
    private readonly ICoordinatorPort _port = port;
    private readonly string _cluster = options.Cluster;
    private VersionedObject? _shown;
    private bool _isWritingBack;
    private bool _awaitsPrimaries;

    protected override (Func<QuorumSizes, int> Least, string Name, Func<QuorumSizes, int> FromPrimaries, string PrimaryName) Needs =>
        (R, "r", PR, "pr");

    private static int R(QuorumSizes sizes) => sizes.R;

    private static int PR(QuorumSizes sizes) => sizes.PR;

    /// <summary>The number of replicas that must hold the result so that it overlaps every later read quorum of size r.</summary>
    private static int WriteBack(QuorumSizes sizes) => sizes.N - sizes.R + 1;

    private static bool HoldsShown(Target target) => target.HoldsShown;

    protected override void Receive(Target target, Message message)
    {
        switch (message)
        {
            case Holding holding when target.IsWaiting && (holding.Object?.Mode ?? Settings.Bucket.Mode) == Settings.Bucket.Mode:
                target.Kind = holding.Object is null ? ReplicaAnswerKind.NotFound : ReplicaAnswerKind.Found;
                target.Object = holding.Object;
                target.IsAskedAgain = false;
                break;
            case Refused when target.IsWaiting:
                target.Kind = ReplicaAnswerKind.Refused;
                target.IsAskedAgain = false;
                break;
            case Stored when _isWritingBack:
                target.HoldsShown = true;
                break;
            default:
                return;
        }

        if (_isWritingBack && !IsAnswered)
            WriteBackTo(target);
        else if (!IsAnswered)
            Decide();
        if (IsAnswered && Targets.All.All(each => !each.IsWaiting))
            Finish();
    }

    protected override void Start()
    {
        foreach (var target in Targets.All)
            Send(target, MessageTo(target));
    }

    protected override Message MessageTo(Target target) => new Read(Number, Request.Key, target.StandsFor?.Id);

    protected override void Replace(Target target)
    {
        base.Replace(target);
        if (_awaitsPrimaries && !IsAnswered)
            Decide();
    }

    protected override void TimeOut() => Fail(isTimeout: true);

    /// <summary>
    /// Asynchronous read repair. Sends the merged object, if any, to each replica that replied with a stale copy or none.
    /// </summary>
    protected override void Last()
    {
        var merged = Merged();
        foreach (var target in Targets.All)
        {
            if (target.Kind is not (ReplicaAnswerKind.Found or ReplicaAnswerKind.NotFound) || !Lacks(target, merged))
                continue;
            repaired();
            _port.Notice(QuorumNoticeKind.ReadRepaired, Request.Key, target.Replica.Id);
            _port.Send(target.Replica.Id, new Store(Number, Request.Key, merged!, target.StandsFor?.Id));
        }
    }

    private static bool Lacks(Target target, VersionedObject? merged) => merged is not null && target.Object?.Digest != merged.Digest;

    private VersionedObject? Merged() => Targets.All.Aggregate(
        (VersionedObject?)null, (merged, target) => VersionedObject.Merge(merged, target.Object));

    /// <summary>Whether the merged object is at least as new as everything the session has seen.</summary>
    private bool IsSessionServed(VersionedObject? merged) => (merged?.Context ?? CausalContext.None).Covers(Settings.Seen);

    private static bool HasValue(Target target) => target.Object is { IsDeleted: false };

    private static bool IsPrimaryWithoutValue(Target target) =>
        target is { IsPrimary: true, Kind: ReplicaAnswerKind.Found or ReplicaAnswerKind.NotFound } && !HasValue(target);

    /// <summary>
    /// Whether a reply counts towards r. A fallback holds only the writes that it stood in for, so its empty reply is no evidence that
    /// the key is absent. It can only complete the quorum for a value that another replica has returned.
    /// </summary>
    private bool HasReplied(Target target) => target.Kind switch
    {
        ReplicaAnswerKind.Found => true,
        ReplicaAnswerKind.NotFound when target.IsPrimary => Settings.NotFoundOk,
        ReplicaAnswerKind.NotFound => Settings.NotFoundOk && Merged() is { IsDeleted: false },
        _ => false,
    };

    private bool HasRepliedAsPrimary(Target target) => target.IsPrimary && HasReplied(target);

    private bool HasFailed(Target target) => target.Kind switch
    {
        ReplicaAnswerKind.Refused => true,
        ReplicaAnswerKind.NotFound => !Settings.NotFoundOk,
        _ => false,
    };

    private int TooManyFailures(QuorumSizes sizes) =>
        Settings.BasicQuorum ? Math.Min(WriteBack(sizes), sizes.N / 2 + 1) : WriteBack(sizes);

    /// <summary>
    /// Whether a "not found" result must wait for a silent primary, which may hold the only copy (see
    /// <see cref="BucketOptions.InitialN"/>). The wait ends when a fallback would replace that primary.
    /// </summary>
    private bool MayMissOnlyCopy() => Settings.Bucket.InitialN < Settings.Sizes[0].N
        && Targets.All.All(target => target.Object is null)
        && Targets.All.Any(target => target is { IsPrimary: true, Kind: ReplicaAnswerKind.Waiting, ReplacedAt: < long.MaxValue });

    private void Decide()
    {
        _awaitsPrimaries = MayMissOnlyCopy();
        if (_awaitsPrimaries)
            return;
        if (Targets.Has(HasReplied, R) && Targets.Has(HasRepliedAsPrimary, PR))
        {
            if (IsSessionServed(Merged()))
                Show();
            else if (Targets.All.All(target => !target.IsWaiting))
                AskAllAgain();
            return;
        }

        var haveAllAnswered = Targets.All.All(target => target.Kind != ReplicaAnswerKind.Waiting);
        if (haveAllAnswered || Targets.HasSomewhere(HasFailed, TooManyFailures))
            DecideWithoutQuorum(haveAllAnswered);
    }

    /// <summary>If "not found" replies do not count, a key is still absent once r primaries have no value for it.</summary>
    private void DecideWithoutQuorum(bool haveAllAnswered)
    {
        var mayBeAbsent = !Targets.All.Any(target => target.Kind == ReplicaAnswerKind.Refused || HasValue(target));
        var isAbsent = mayBeAbsent && Targets.Has(IsPrimaryWithoutValue, sizes => Math.Max(sizes.R, sizes.PR));
        if (isAbsent && IsSessionServed(Merged()))
            Show();
        else if (haveAllAnswered || !mayBeAbsent)
            Fail(isTimeout: false);
    }

    /// <summary>
    /// Retries for a session. Handoff or repair may still deliver the missing version, or a fallback may hold it as a hint.
    /// </summary>
    private void AskAllAgain()
    {
        foreach (var target in Targets.All.Where(target => target.Kind != ReplicaAnswerKind.Refused))
            AskAgain(target);
    }

    private void Show()
    {
        _shown = Merged();
        foreach (var target in Targets.All)
        {
            target.HoldsShown = _shown is not null && target.Object?.Digest == _shown.Digest;
            target.NeedsRepair = target.Kind is ReplicaAnswerKind.Found or ReplicaAnswerKind.NotFound && Lacks(target, _shown);
        }

        if (!Settings.BlockingRepair || _shown is null || Targets.Has(HoldsShown, WriteBack))
        {
            AnswerShown();
            return;
        }

        _isWritingBack = true;
        foreach (var target in Targets.All.Where(target => !target.HoldsShown))
            _port.Send(target.Replica.Id, new Store(Number, Request.Key, _shown, target.StandsFor?.Id));
    }

    private void WriteBackTo(Target target)
    {
        target.HoldsShown |= target.Object is { } held && held.Merge(_shown!).Digest == held.Digest;
        if (Targets.Has(HoldsShown, WriteBack))
            AnswerShown();
    }

    private void AnswerShown() => Answer(new QuorumOutcome(OutcomeKind.Done, Reason: null)
    {
        Siblings = _shown is null ? [] : [.. _shown.Siblings.Where(sibling => !sibling.Content.IsDeleted)],
        Context = _shown is null ? null : ContextToken.Issue(_cluster, Request.Key, _shown.Mode, _shown.Context),
        Session = NextInSession(shown: _shown?.Context),
        Clock = _shown?.Context.Clock ?? default,
        Warning = _shown is null ? null : ObjectLimits.Warning(Request.Key, _shown, Settings.Bucket),
    });

    private void Fail(bool isTimeout) => Answer(QuorumOutcome.Failed(DescribeFailure(isTimeout) + Rejection));

    private string DescribeFailure(bool isTimeout)
    {
        var (ok, sizes) = Targets.Weakest(HasReplied, R);
        var (fromPrimaries, primarySizes) = Targets.Weakest(HasRepliedAsPrimary, PR);
        var (holding, holdingSizes) = Targets.Weakest(HoldsShown, WriteBack);
        var when = isTimeout ? $" within {Settings.Timeout} ms" : "";
        if (_awaitsPrimaries && ok >= sizes.R)
            return $"not all primaries answered{when}, and the others do not have the object";
        if (_isWritingBack)
            return $"{holding} of {WriteBack(holdingSizes)} replicas that blocking repair needs hold the object{when}";
        if (ok < sizes.R && Targets.All.Any(target => target is { IsPrimary: false, Kind: ReplicaAnswerKind.NotFound }))
            return $"r is {sizes.R}, but {ok} replicas answered{when}, not counting fallbacks that have no copy";
        if (ok < sizes.R)
            return $"r is {sizes.R}, but {ok} replicas answered{when}";
        if (fromPrimaries < primarySizes.PR)
            return $"pr is {primarySizes.PR}, but {fromPrimaries} primaries answered{when}";
        return $"session: {ok} replicas answered{when}, but none holds all that the session has seen; ask again, or with a higher r";
    }
}
