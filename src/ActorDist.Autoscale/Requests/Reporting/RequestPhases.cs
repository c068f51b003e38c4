using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Tracing;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Summarizes a scaling request's trace as route, claim, decide and record. Every line comes from recorded messages.</summary>
internal static class RequestPhases
{
    private const string Route = "route", Create = "create", Claim = "claim", Decide = "decide", Record = "record", Check = "check";

    /// <returns>An empty list if the request has no outcome. The individual messages are more useful in that case.</returns>
    public static IReadOnlyList<TracePhase> Of(IReadOnlyList<TraceRow> rows)
    {
        if (rows.LastOrDefault(row => row.To is TraceRecorder.Client) is not { } reply)
            return [];
        if (rows.FirstOrDefault(row => row is { Text: "executed" or "failed", Received: not null }) is not { } answer)
            return [];

        var ownerRows = rows.Where(row => Same(row.From, answer.From));
        if (ownerRows.FirstOrDefault(row => Is(row, "owns") || Is(row, "bypasses")) is not { } owns)
            return [];

        var work = rows.Where(row => row.Sent > owns.Sent && row.Sent < answer.Sent).ToList();
        var writes = Writes(work, rows);
        var record = rows.FirstOrDefault(row => Same(row.From, owns.From) && Is(row, "accept") && StateOf(row) is "request executed");
        var isEarly = writes.Exists(write => write.Name is Decide) && record is not null && !HadVote(record, rows, before: answer);
        var isDecided = isEarly || writes.Exists(write => write.Name is Record);
        var isRead = writes.Count == 0 && answer.Text is "executed" && work.Exists(row => row.To is not null);
        var isKnown = owns.Text.EndsWith(RequestTrace.KnowsAnswer, StringComparison.Ordinal);
        if (!isDecided && !isRead && !isKnown)
            return [];
        if (!isDecided)
        {
            var text = isKnown ? "remembers the outcome" : "finds the outcome on the replicas";
            writes = [new TracePhase(Check, owns.From, To: null, text, owns.SentMs)];
        }

        var submit = rows.FirstOrDefault(row => Same(row.From, reply.From) && Is(row, "submit"));
        var isForwarded = !Same(reply.From, owns.From);
        List<TracePhase> phases =
        [
            new(Route, TraceRecorder.Client, reply.From, submit?.Text ?? "submit", 0),
            new(Route, reply.From, isForwarded ? owns.From : null, $"{owns.From} {owns.Text.Split(',')[0]}", submit?.SentMs),
            .. writes.Where(write => !isEarly || write.Name is not Record),
        ];
        if (isForwarded)
            phases.Add(new TracePhase("reply", owns.From, reply.From, answer.Text, answer.SentMs));
        phases.Add(new TracePhase("reply", reply.From, TraceRecorder.Client, answer.Text, reply.SentMs));
        if (isEarly)
            phases.Add(Round(Record, record!, rows));
        return phases;
    }

    /// <summary>The record starts together with an early answer, so only its votes tell whether the answer waited for it.</summary>
    private static bool HadVote(TraceRow accept, IReadOnlyList<TraceRow> rows, TraceRow before) =>
        rows.Any(row => Is(row, "accepted") && Same(row.Key, accept.Key) && row.Sent > accept.Sent && row.Received < before.Sent);

    /// <summary>The accept rounds that the owner waited for. If a phase took several, the last one stands for it.</summary>
    private static List<TracePhase> Writes(List<TraceRow> work, IReadOnlyList<TraceRow> rows)
    {
        var rounds = work.Where(row => Is(row, "accept")).DistinctBy(row => (row.Key, BallotOf(row))).ToList();
        var claim = rounds.FindIndex(row => StateOf(row) is "request claimed" or "request keyed");
        List<TracePhase> writes = [];
        foreach (var (index, accept) in rounds.Index())
        {
            var name = StateOf(accept) switch
            {
                "request claimed" or "request keyed" => Claim,
                "request executed" or "request rejected" => writes.Count > 0 ? Record : null,
                _ when !accept.Key.StartsWith(ScalingGroupStateMachine.KindName, StringComparison.Ordinal) => null,

                // A request creates an empty group. Any other early write belongs to convergence or to another request.
                _ when index < claim => StateOf(accept) is "group size 0" ? Create : null,
                _ => writes.Exists(write => write.Name is Record) ? null : Decide,
            };
            if (name is null)
                continue;
            if (writes is [.., var previous] && Same(previous.Name, name))
                writes.Remove(previous);
            writes.Add(Round(name, accept, rows));
        }

        return writes;
    }

    private static TracePhase Round(string name, TraceRow accept, IReadOnlyList<TraceRow> rows)
    {
        var later = rows.Where(row => Same(row.Key, accept.Key) && row.Sent >= accept.Sent).ToList();
        var round = later.FindAll(row => Same(BallotOf(row), BallotOf(accept)));

        // The proposer sends no message to itself. Its vote is its fsync.
        var voters = round.Where(row => Is(row, "accepted") && row.Received is not null)
            .Concat(later.Where(row => row.Text is TraceRecorder.Fsync && Same(row.From, accept.From)))
            .Select(row => row.From).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToArray();
        var missing = round.Where(row => Is(row, "accept")).Select(row => row.To).Except(voters, StringComparer.Ordinal).ToArray();
        return new TracePhase(name, accept.From, To: null, StateOf(accept), accept.SentMs)
        {
            Voters = voters,
            Problem = missing.Length == 0 ? null : $"no vote from {string.Join(' ', missing.Order(StringComparer.Ordinal))}",
        };
    }

    /// <summary>The <c>3.n1</c> in <c>accept 3.n1: group size 4 (autoscale-group)</c>.</summary>
    private static string? BallotOf(TraceRow row) => row.Text.Split(' ', ':').ElementAtOrDefault(1);

    /// <summary>Extracts <c>group size 4</c> from <c>accept 3.n1: group size 4 (autoscale-group)</c>.</summary>
    private static string StateOf(TraceRow accept) => accept.Text.Split(": ")[^1].Split(" (")[0];

    private static bool Is(TraceRow row, string type) => Same(row.Text.Split(' ')[0], type);

    private static bool Same(string? left, string? right) => string.Equals(left, right, StringComparison.Ordinal);
}
