using System.Collections.Concurrent;
using ActorDist.Client;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>An operation's HTTP exchanges, and what their statuses and error types claim. Thread-safe.</summary>
internal sealed class SentOperation(string id, GroupOperation operation, double began)
{
    private readonly ConcurrentQueue<Exchange> _exchanges = new();

    public string Id => id;

    public GroupOperation Operation => operation;

    public double Began => began;

    public bool PolicyByName { get; init; }

    public bool IsAnswered =>
        _exchanges.Any(each => each.Reply.IsDone || each is { Route: not GroupRoute.Lookup, Reply.Outcome: Outcome.Decided });

    public GroupRoute Route => _exchanges.Any(each => each.Route == GroupRoute.Request) ? GroupRoute.Request : GroupRoute.Command;

    public bool IsExecutedRequest => _exchanges.Any(each => each is { Route: GroupRoute.Request, Reply.IsDone: true });

    public void Add(GroupRoute route, double call, double end, Reply reply) => _exchanges.Enqueue(new(route, call, end, reply));

    /// <summary>The operation as a backup knows it. Later attempts are dropped, and a concurrent one has an unknown outcome.</summary>
    public SentOperation Rewind(double keptUntil, double lostFrom)
    {
        var rewound = new SentOperation(id, operation, began) { PolicyByName = PolicyByName };
        foreach (var (route, call, end, reply) in _exchanges.Where(each => each.Call <= lostFrom))
            rewound.Add(route, call, end, end < keptUntil ? reply : Reply.Without(new TimeoutException()));
        return rewound;
    }

    /// <summary>Interprets the replies so far.</summary>
    /// <param name="renamed">When a group first gave up the name that the operation uses, or infinity.</param>
    /// <param name="faults">After a clock error, a node may take any scheduled time to be in the past.</param>
    public GroupCall ToCall(double renamed, FaultWindows faults)
    {
        var sent = _exchanges.Where(each => each.Reply is not { Silence: not null, Outcome: Outcome.NotDone }).ToList();
        var isResent = sent.Count(each => each.Route != GroupRoute.Lookup) > 1
            || sent.Exists(each => each.End - each.Call >= Exemption.EarliestResend);
        return new GroupCall(
            id, operation, [new GroupAttempt(began, began, DeniesEffect: true), .. sent.Select(Claim).OfType<GroupAttempt>()]);

        GroupAttempt? Claim(Exchange exchange)
        {
            var (route, call, end, reply) = exchange;
            var denial = new GroupAttempt(call, end, DeniesEffect: true);
            if (reply.Outcome == Outcome.NotDone || (route == GroupRoute.Lookup && !reply.IsDone))
            {
                // A command under the same ID does not show as a request until it has been executed as one.
                var isHidden = sent.Exists(each => each.Route == GroupRoute.Command && each.Call <= end)
                    && !sent.Exists(each => each.Route != GroupRoute.Command && each.Reply.IsDone && each.End < call);
                return isHidden || (route == GroupRoute.Lookup && reply.Status != 404) ? null : denial;
            }

            if (reply.Outcome == Outcome.Unknown)
                return new GroupAttempt(call, end);
            if (operation is GroupOperation.SavePolicy { Rule: { EveryMinute: false, Due: { } due } } && reply.Status == 400
                && (end + GroupModel.Rounding >= due || !faults.ClocksAgree((long)(end * 1e9))))
            {
                return denial;
            }

            var answer = AnswerOf(route, reply);
            return !reply.IsDone && answer.HasFlag(Decisions.NoGroup) && isResent && renamed <= end
                && faults.Waives(Exemption.ResentName, (long)(call * 1e9), (long)(end * 1e9)) ? denial : new(call, end, answer);
        }
    }

    private Decisions AnswerOf(GroupRoute route, Reply reply) => (route, reply.Status) switch
    {
        (not GroupRoute.Command, 200) =>
            (int?)reply.Json["change"] == ((GroupOperation.Scale)operation).Change ? Decisions.Executed : Decisions.None,
        (not GroupRoute.Command, 409) => Decisions.Paused | Decisions.Cooling | Decisions.NoGroup,
        (not GroupRoute.Command, _) => Decisions.None,
        (_, 202) when operation is GroupOperation.Execute { ByWebhook: true } => Decisions.Any,
        (_, 202) when Route == GroupRoute.Request => Decisions.Executed,
        _ when reply.IsDone => Decisions.Done,
        _ => (reply.Status, $"{reply.Json["error"]?["type"]}") switch
        {
            (403, "CannotExecutePolicyError") => Decisions.NoChange | Decisions.Cooling,
            (403, "GroupPausedError") => Decisions.Paused,
            (403, "CannotDeleteServerBelowMinError") => Decisions.BelowMin,
            (403, "ServerProtectedError") => Decisions.Protected,
            (404, "NoSuchScalingGroupError") => Decisions.NoGroup,
            (404, "NoSuchPolicyError") => Decisions.NoPolicy,
            (404, "ServerNotFoundError") => Decisions.NoServer,
            _ => Decisions.None,
        },
    };

    private sealed record Exchange(GroupRoute Route, double Call, double End, Reply Reply);
}
