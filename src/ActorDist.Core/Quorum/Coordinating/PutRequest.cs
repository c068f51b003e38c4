using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>
/// A put or delete. One replica gives the write its dot, then the others merge that replica's object. The first is the coordinator's own
/// replica if that is a primary. If a remote one stays silent, the next is asked, and the write may then be stored twice, as two siblings.
/// </summary>
internal sealed class PutRequest(
    ICoordinatorPort port, QuorumReplicaOptions options, AnswerTimes times, QuorumRequest request, RequestSettings settings, long number)
    : CoordinatedRequest(port, options, times, request, settings, number)
{
    private readonly Content _content = request.Operation switch
    {
        QuorumOperation.Put => new Content(request.Value, IsDeleted: false),
        QuorumOperation.Delete => Content.Tombstone,
        _ => throw request.Operation.Unhandled(),
    };

    private readonly ReplicaId _self = options.Self;
    private readonly string _cluster = options.Cluster;
    private VersionedObject? _written;
    private Dot? _dot;
    private Phase _phase = Phase.Minting;

    private enum Phase
    {
        /// <summary>One replica was asked to advance the vector clock and store the write.</summary>
        Minting,

        /// <summary>
        /// The others were sent the new object. The client gets its reply after w acknowledgements, and resends continue briefly.
        /// </summary>
        Replicating,
    }

    protected override (Func<QuorumSizes, int> Least, string Name, Func<QuorumSizes, int> FromPrimaries, string PrimaryName) Needs =>
        (W, "w", PW, "pw");

    /// <summary>The context of this write alone: its dot, or its timestamp in a last-write-wins bucket.</summary>
    private CausalContext OwnWrite => _written!.Context with { Clock = _dot is { } dot ? VectorClock.Of(dot) : VectorClock.Empty };

    private static int W(QuorumSizes sizes) => sizes.W;

    private static int PW(QuorumSizes sizes) => sizes.PW;

    private static bool HasStored(Target target) => target.Kind == ReplicaAnswerKind.Stored;

    private static bool HasStoredAsPrimary(Target target) => target.IsPrimary && HasStored(target);

    private static bool MayStore(Target target) => target.Kind is ReplicaAnswerKind.Stored or ReplicaAnswerKind.Waiting;

    protected override void Receive(Target target, Message message)
    {
        switch (message)
        {
            case Minted minted when target.IsWaiting && minted.Object.Mode == Settings.Bucket.Mode:
                if (!minted.IsEarly)
                    target.Kind = ReplicaAnswerKind.Stored;
                if (_phase == Phase.Minting)
                    Spread(minted);
                break;
            case Stored when target.IsWaiting:
                target.Kind = ReplicaAnswerKind.Stored;
                break;
            case Refused refused when target.IsWaiting:
                target.Kind = ReplicaAnswerKind.Refused;
                if (_phase == Phase.Minting)
                {
                    AnswerRejected(refused);
                    return;
                }

                break;
            default:
                return;
        }

        if (!IsAnswered)
            Decide();
        if (IsAnswered && Targets.All.All(each => !each.IsWaiting))
            Finish();
    }

    protected override void Start()
    {
        // Prefer the local replica if it is a primary. That saves a round trip and adds no extra clock entry.
        var first = Targets.Find(_self) is { IsPrimary: true } own ? own : Targets.All[0];
        AskToMint(first);
    }

    protected override Message MessageTo(Target target) => _phase == Phase.Minting
        ? new Mint(Number, Request.Key, Settings.Context, _content, target.StandsFor?.Id)
        : new Store(Number, Request.Key, _written!, target.StandsFor?.Id);

    /// <summary>Until the write has a dot, a silent replica is replaced by the next primary or fallback.</summary>
    protected override void Replace(Target target)
    {
        if (_phase == Phase.Replicating)
        {
            base.Replace(target);
            return;
        }

        target.ReplacedAt = long.MaxValue;
        // Do not replace this node's own replica. Its message cannot be lost, so it is only waiting for the disk.
        if (target.Replica.Id == _self)
            return;
        var next = Targets.All.FirstOrDefault(each => each.IsWaiting && !each.IsAskedToMint);
        target.IsReplaced = next is null;
        next ??= Targets.AddFallback(target);
        if (next is not null)
            AskToMint(next);
    }

    protected override void TimeOut() => AnswerUnknown($"within {Settings.Timeout} ms");

    private void AskToMint(Target target)
    {
        target.IsAskedToMint = true;
        Send(target, MessageTo(target));
    }

    private void Spread(Minted minted)
    {
        _phase = Phase.Replicating;
        _written = minted.Object;
        _dot = minted.Dot;
        foreach (var target in Targets.All.Where(target => target.IsWaiting).ToArray())
        {
            Send(target, MessageTo(target));

            // Another primary took over the minting from this silent replica, but its copy still needs a fallback.
            if (target is { ReplacedAt: long.MaxValue, IsReplaced: false } && target.Replica.Id != _self)
                Replace(target);
        }
    }

    private void Decide()
    {
        if (Targets.Has(HasStored, W) && Targets.Has(HasStoredAsPrimary, PW))
        {
            Answer(Success(_written!));
            return;
        }

        var mayReachW = Targets.HasFallback || Targets.Has(MayStore, W);
        var mayReachPW = Targets.Has(target => target.IsPrimary && MayStore(target), PW);
        if (!mayReachW || !mayReachPW)
            AnswerUnknown("and the others refused");
    }

    private QuorumOutcome Success(VersionedObject written)
    {
        var done = new QuorumOutcome(OutcomeKind.Done, Reason: null)
        {
            Dot = _dot,
            Warning = ObjectLimits.Warning(Request.Key, written, Settings.Bucket),
        };
        if (!Request.ReturnBody)
            return done with { Session = NextInSession(OwnWrite) };

        return done with
        {
            Siblings = [.. written.Siblings.Where(sibling => !sibling.Content.IsDeleted)],
            Context = ContextToken.Issue(_cluster, Request.Key, written.Mode, written.Context),
            Session = NextInSession(OwnWrite, written.Context),
            Clock = written.Context.Clock,
        };
    }

    private void AnswerRejected(Refused refused)
    {
        // Report a definite failure only if just one replica was asked. A silent one that was asked earlier may have stored the write.
        var isAlone = Targets.All.Count(target => target.IsAskedToMint) == 1;
        var kind = isAlone ? OutcomeKind.Failed : OutcomeKind.Unknown;
        if (!IsAnswered)
            Answer(new QuorumOutcome(kind, refused.Reason) { IsOverLimit = refused.IsOverLimit });
        Finish();
    }

    private void AnswerUnknown(string when)
    {
        var reason = Shortfall(when);
        Answer(new QuorumOutcome(OutcomeKind.Unknown, reason + Rejection) { Dot = _dot });
    }

    private string Shortfall(string when)
    {
        if (_phase == Phase.Minting)
            return $"no replica confirmed the write {when}";

        var (stored, sizes) = Targets.Weakest(HasStored, W);
        if (stored < sizes.W)
            return $"w is {sizes.W}, but {stored} replicas confirmed the write {when}; it may still reach others";

        var (onPrimaries, primarySizes) = Targets.Weakest(HasStoredAsPrimary, PW);
        return $"pw is {primarySizes.PW}, but {onPrimaries} primaries confirmed the write {when}; it may still reach others";
    }
}
