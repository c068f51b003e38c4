using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>
/// A request in progress at its coordinator. It is answered once a quorum has replied. It then lingers and retries silent replicas, so that
/// writes reach all of them and late replies can trigger read repair.
/// </summary>
internal abstract class CoordinatedRequest(
    ICoordinatorPort port, QuorumReplicaOptions options, AnswerTimes times, QuorumRequest request, RequestSettings settings, long number)
{
    private readonly long _deadline = port.Now.Elapsed + settings.Timeout;
    private long _lingersUntil = long.MaxValue;

    public long Number { get; } = number;

    /// <summary>The placement epoch at the start of the request.</summary>
    public long Epoch { get; } = port.Placement.Epoch;

    /// <summary>Whether the request has no work left.</summary>
    public bool IsOver { get; private set; }

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long Due
    {
        get
        {
            var due = IsAnswered ? _lingersUntil : _deadline;
            foreach (var target in Targets.All.Where(target => target.IsWaiting))
                due = Math.Min(due, Math.Min(target.ResendAt, target.ReplacedAt));

            return due;
        }
    }

    public QuorumRequest Request { get; } = request;

    protected RequestSettings Settings { get; } = settings;

    protected TargetSet Targets { get; } = new(port, request.Key, settings);

    /// <summary>The first rejection by a replica, as the end of an error message. Empty if there was none.</summary>
    protected string Rejection { get; private set; } = "";

    public bool IsAnswered { get; private set; }

    /// <summary>Fails the request if too few replicas are reachable. Otherwise sends the first messages.</summary>
    public void Begin()
    {
        var (least, name, fromPrimaries, primaryName) = Needs;
        if (!Targets.Has(IsPrimary, fromPrimaries))
        {
            var (reachable, sizes) = Targets.Weakest(IsPrimary, fromPrimaries);
            Answer(QuorumOutcome.Failed(
                $"{primaryName} is {fromPrimaries(sizes)}, but only {reachable} of {sizes.N} primaries can be reached"));
        }
        else if (!Targets.Has(IsAny, least))
        {
            var (reachable, sizes) = Targets.Weakest(IsAny, least);
            var among = Settings.Sloppy ? "replicas" : "primaries";
            Answer(QuorumOutcome.Failed($"{name} is {least(sizes)}, but only {reachable} {among} can be reached"));
        }
        else
        {
            Start();
            return;
        }

        Finish();
    }

    /// <summary>Handles a replica's reply.</summary>
    public void Receive(ReplicaId from, QuorumProtocol.Message message)
    {
        if (Targets.Find(from) is not { } target)
            return;
        if (target.Kind == ReplicaAnswerKind.Waiting)
            times.Answered(from, port.Now.Elapsed - target.AskedAt);
        if (message is QuorumProtocol.Refused refused && Rejection.Length == 0)
            Rejection = $" ({target.Replica.Name}: {refused.Reason})";
        Receive(target, message);
    }

    public void Wake()
    {
        var now = port.Now.Elapsed;
        if (!IsAnswered && now >= _deadline)
            TimeOut();
        if (IsAnswered && now >= _lingersUntil)
            Finish();
        if (IsOver)
            return;
        foreach (var target in Targets.All.ToArray())
        {
            if (target.IsWaiting && now >= target.ReplacedAt && !target.IsReplaced)
                Replace(target);
            if (target.IsWaiting && now >= target.ResendAt)
                Send(target, MessageTo(target), isResend: !target.IsAskedAgain);
        }
    }

    protected static bool IsPrimary(Target target) => target.IsPrimary;

    protected static bool IsAny(Target target) => true;

    /// <summary>The required numbers of replies and of primary replies, with their names for error messages.</summary>
    protected abstract (Func<QuorumSizes, int> Least, string Name, Func<QuorumSizes, int> FromPrimaries, string PrimaryName) Needs { get; }

    protected abstract void Start();

    /// <summary>Handles a reply from one of the request's targets.</summary>
    protected abstract void Receive(Target target, QuorumProtocol.Message message);

    /// <summary>The message to send or resend to a target.</summary>
    protected abstract QuorumProtocol.Message MessageTo(Target target);

    /// <summary>Called if the deadline passes before the client is answered.</summary>
    protected abstract void TimeOut();

    /// <summary>Called once when the request ends, to send any final messages.</summary>
    protected virtual void Last()
    {
    }

    /// <summary>Adds a fallback for a target that has timed out, if one is available.</summary>
    protected virtual void Replace(Target target)
    {
        target.ReplacedAt = long.MaxValue;
        if (Targets.AddFallback(target) is not { } fallback)
            return;
        target.IsReplaced = true;
        Send(fallback, MessageTo(fallback));
    }

    protected void Send(Target target, QuorumProtocol.Message message, bool isResend = false)
    {
        var now = port.Now.Elapsed;
        if (target.ResendAfter == 0)
        {
            // Use the replica's adaptive timeout, because resending whole values too early would congest a slow link.
            target.ResendAfter = times.PatienceWith(target.Replica.Id);
            target.AskedAt = now;
            target.ReplacedAt = now + Math.Max(options.FallbackAfter, target.ResendAfter);
        }
        else
        {
            target.ResendAfter = Math.Min(2 * target.ResendAfter, options.MaxResendAfter);
        }

        target.ResendAt = now + target.ResendAfter;

        // Never resend to this node's own replica. The message cannot be lost, and copies would only pile up behind a slow disk.
        if (!isResend || target.Replica.Id != options.Self)
            port.Send(target.Replica.Id, message);
    }

    /// <summary>Asks a replica again after a while, although it has answered.</summary>
    protected void AskAgain(Target target)
    {
        target.IsAskedAgain = true;
        target.ResendAt = port.Now.Elapsed + target.ResendAfter;
    }

    /// <summary>The token for the session's next request, or null without a session.</summary>
    /// <param name="written">The context of the value written.</param>
    /// <param name="shown">The context of the values returned.</param>
    protected SessionToken? NextInSession(CausalContext? written = null, CausalContext? shown = null)
    {
        var guarantees = Settings.Guarantees;
        var seen = Settings.Seen;
        if (guarantees == SessionGuarantees.None)
            return null;
        if (written is not null && guarantees.HasFlag(SessionGuarantees.ReadYourWrites))
            seen = seen.Merge(written);
        if (shown is not null && guarantees.HasFlag(SessionGuarantees.MonotonicReads))
            seen = seen.Merge(shown);
        return SessionToken.Issue(guarantees, options.Cluster, Request.Key, Settings.Bucket.Mode, seen);
    }

    public ReplicaAnswer[] Answers() => [.. Targets.All.Select(target => target.Answer)];

    protected void Answer(QuorumOutcome outcome)
    {
        IsAnswered = true;
        _lingersUntil = port.Now.Elapsed + options.LingerAfter;
        port.Complete(Request, outcome with { Answers = Answers() });
    }

    protected void Finish()
    {
        if (IsOver)
            return;
        IsOver = true;
        Last();
    }
}
