using System.Globalization;
using System.Text;
using System.Text.Unicode;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Quorum.Palettes;

/// <summary>Formats the responses of the <c>quorum</c> commands.</summary>
internal static class QuorumRows
{
    private const string Waiting = "silent yet";

    /// <summary>Formats a get: the clock, each value with its dot, the context and the replicas that answered.</summary>
    public static CommandResponse Values(QuorumKey key, QuorumOutcome outcome, ReplicaRing ring)
    {
        var data = Data(key, outcome, ring);
        if (outcome.Kind != OutcomeKind.Done)
            return NotDone(key, outcome, data).Reworded(outcome);
        if (outcome.Siblings.Count == 0)
            return new ErroredCommandResponse(
                $"{key} | {(outcome.Context is null ? "absent" : $"deleted | context {outcome.Context}")}{Answers(outcome)}{Session(outcome)}", data: data)
            {
                Fault = CommandFault.Absent,
            }.Reworded(outcome);
        return new CommandResponse($"{string.Join('\n', Lines(key, outcome, ring))}{Session(outcome)}", data: data)
            .OnTerminal(() => QuorumTables.Values(key, outcome, ring, Replicas(outcome)));
    }

    /// <summary>Rejects a resolve, and shows the siblings that the object has now.</summary>
    public static CommandResponse Changed(QuorumKey key, QuorumOutcome current, ReplicaRing ring)
    {
        const string Reason = "the siblings are not the ones that you named, so nothing was written. Resolve these instead";
        var values = Values(key, current, ring);
        var data = Data(key, current with { Kind = OutcomeKind.Failed, Reason = Reason }, ring);
        return new ErroredCommandResponse($"{key} | failed | {Reason}\n{values.Msg}", data: data) { Fault = CommandFault.Refused }
            .OnTerminal(() => TextTable.Lines($"{key}: {Reason}", values.ForTerminal().Msg));
    }

    /// <summary>Formats a get, followed by each replica's local copy.</summary>
    public static CommandResponse Siblings(
        QuorumKey key, QuorumOutcome outcome, IReadOnlyList<QuorumInspection> inspections, ReplicaRing ring)
    {
        var values = Values(key, outcome, ring);
        var rows = inspections.Select(held => held.Siblings == 0
            ? $"{held.Node} holds nothing"
            : $"{held.Node} holds {Count(held.Siblings, "sibling")} {held.Clock} | {held.Bytes} bytes | epoch {held.Epoch} | {held.Digest}");
        var silent = ring.Members.Select(member => member.Name)
            .Except(inspections.Select(held => held.Node), StringComparer.Ordinal)
            .Select(node => $"{node} did not answer");
        var text = string.Join('\n', [values.Msg, .. rows, .. silent]);
        var data = new { Object = values.Data, Replicas = inspections };
        var response = values is ErroredCommandResponse { Fault: var fault }
            ? new ErroredCommandResponse(text, data: data) { Fault = fault }
            : new CommandResponse(text, data: data);
        return response.OnTerminal(() => TextTable.Lines(values.ForTerminal().Msg, "", QuorumTables.Copies(inspections, ring)));
    }

    /// <summary>Formats a write: its dot and the replicas that stored it.</summary>
    public static CommandResponse Written(QuorumKey key, QuorumOutcome outcome, string done, ReplicaRing ring)
    {
        var data = Data(key, outcome, ring);
        if (outcome.Kind != OutcomeKind.Done)
            return NotDone(key, outcome, data).Reworded(outcome);
        var dot = outcome.Dot is { } written ? $" | {ClockText.Of(written, outcome.Clock, ring)}" : "";
        return new CommandResponse($"{key} | {done}{dot}{Answers(outcome)}{Warning(outcome)}{Session(outcome)}", data: data)
            .OnTerminal(() => QuorumTables.Written(key, outcome, done, ring, Replicas(outcome)));
    }

    /// <summary>Prints one row per node, with its anti-entropy peers and results.</summary>
    public static CommandResponse Repairs(IReadOnlyList<QuorumRepair> repairs, IQuorumReplicas replicas)
    {
        if (repairs.Count == 0)
            return new ErroredCommandResponse(replicas.WaitingFor ?? "no replica answered");
        var rows = repairs.Select(repair => string.Concat(
            $"{repair.Node} | compared with {(repair.Exchanged.Count == 0 ? "nobody" : string.Join(", ", repair.Exchanged))}",
            $" | {Count(repair.Received, "object")} repaired here | {repair.Bytes} bytes sent",
            repair.Failed.Count == 0 ? "" : $" | no exchange with {string.Join(", ", repair.Failed)}"));
        var text = string.Join('\n', rows);
        return repairs.Any(repair => repair.Failed.Count > 0)
            ? new ErroredCommandResponse(text, data: new { Repairs = repairs })
                .OnTerminal(() => TextTable.Lines("some exchanges failed", QuorumTables.Repairs(repairs)))
            : new CommandResponse(text, data: new { Repairs = repairs }).OnTerminal(() => QuorumTables.Repairs(repairs));
    }

    /// <summary>Prints one row per pair of fallback and primary.</summary>
    public static CommandResponse Hints(IReadOnlyList<QuorumReport> reports)
    {
        var rows = reports.SelectMany(report => report.Hints.OrderBy(hint => hint.Key, StringComparer.Ordinal)
            .Select(hint => $"{report.Node} keeps {Count(hint.Value, "hint")} for {hint.Key}")).ToList();
        var data = new { Nodes = reports.Select(report => new { report.Node, report.Hints, report.HandedOff }) };
        return new CommandResponse(rows.Count == 0 ? "no hints are kept" : string.Join('\n', rows), data: data)
            .OnTerminal(() => QuorumTables.Hints(reports));
    }

    /// <summary>Prints one row per replica, in preference order.</summary>
    public static CommandResponse Preflist(QuorumKey key, IReadOnlyList<QuorumPlace> places) => new CommandResponse(
        string.Join('\n', places.Select((place, index) => string.Create(
            CultureInfo.InvariantCulture,
            $"{index + 1} | {place.Node} | {(place.IsPrimary ? "primary" : "fallback")} | {(place.IsUp ? "up" : "down")}"))),
        data: new { Key = key.Text, Replicas = places })
        .OnTerminal(() => TextTable.Of(places.Index(), ["ORDER", "NODE", "ROLE", "STATUS"], place =>
            [place.Index + 1, place.Item.Node, place.Item.IsPrimary ? "primary" : "fallback", place.Item.IsUp ? "up" : "down"]));

    /// <summary>Prints one row per node.</summary>
    public static CommandResponse Reports(IReadOnlyList<QuorumReport> reports) => new CommandResponse(
        string.Join('\n', reports.Select(report => report.WaitingFor is { } reason
            ? $"{report.Node} | {reason}"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{report.Node} | {report.Requests} under way | {report.Repairs} read repairs | {report.HandedOff} hints handed off | "
                + $"{report.Exchanges} exchanges, {report.Exchanged} objects received | trees {(report.IsTreeBuilt ? "built" : "being built")} | "
                + $"sent {report.RequestBytes} + {report.HandOffBytes} + {report.AntiEntropyBytes} bytes"))),
        data: new { Nodes = reports })
        .OnTerminal(() => TextTable.Of(
            reports,
            ["NODE", "REQUESTS", "READ REPAIRS", "HAND-OFFS", "EXCHANGES", "RECEIVED", "BYTES SENT", "NOTES"],
            report =>
            [
                report.Node, report.Requests, report.Repairs, report.HandedOff, report.Exchanges, report.Exchanged,
                report.RequestBytes + report.HandOffBytes + report.AntiEntropyBytes,
                report.WaitingFor ?? (report.IsTreeBuilt ? null : "building hash trees"),
            ]));

    private static IEnumerable<string> Lines(QuorumKey key, QuorumOutcome outcome, ReplicaRing ring)
    {
        var clock = outcome.Clock.Count > 0 ? $" {ClockText.Of(outcome.Clock, ring)}" : "";
        yield return $"{key} | {Count(outcome.Siblings.Count, "value")}{clock}{Answers(outcome)}{Warning(outcome)}";
        for (var i = 0; i < outcome.Siblings.Count; i++)
        {
            var sibling = outcome.Siblings[i];
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"{i + 1} | {Event(sibling, outcome.Clock, ring)}{ValueText.Of(sibling.Content.Value.Span)}");
        }

        yield return $"context {outcome.Context}";
    }

    private static string Event(Sibling sibling, VectorClock clock, ReplicaRing ring) =>
        sibling.Dot is { } dot ? $"{ClockText.Of(dot, clock, ring)} | " : sibling.WrittenAt is { } at ? $"{at} | " : "";

    private static ErroredCommandResponse NotDone(QuorumKey key, QuorumOutcome outcome, object data) =>
        new($"{key} | {outcome.Kind.ToString().ToLowerInvariant()} | {outcome.Reason}{Answers(outcome)}", data: data) { Fault = CommandFaults.Of(outcome.Kind) };

    private static string Warning(QuorumOutcome outcome) => outcome.Warning is { } warning ? $" | warning: {warning}" : "";

    private static string Session(QuorumOutcome outcome) => outcome.Session is { } session ? $"\nsession {session}" : "";

    private static string Answers(QuorumOutcome outcome) => outcome.Answers.Count == 0
        ? ""
        : " | " + string.Join(", ", outcome.Answers.Select(answer => string.Concat(
            answer.Replica.Name,
            answer.StandsFor is { } primary ? $" for {primary.Name}" : "",
            $" {Said(answer.Kind)}",
            answer.NeedsRepair ? " (repaired)" : "")));

    /// <summary>Shows an unanswered replica as "pending" on a terminal. Scripts still get "silent yet", which they rely on.</summary>
    private static CommandResponse Reworded(this CommandResponse response, QuorumOutcome outcome) => response.OnTerminal(() =>
        Answers(outcome) is { Length: > 0 } answers
            ? response.Msg.Replace(answers, answers.Replace(Waiting, "pending", StringComparison.Ordinal), StringComparison.Ordinal)
            : null);

    private static string Replicas(QuorumOutcome outcome) =>
        Answers(outcome).TrimStart(' ', '|').Replace(Waiting, "pending", StringComparison.Ordinal);

    private static string Said(ReplicaAnswerKind kind) => kind switch
    {
        ReplicaAnswerKind.Waiting => Waiting,
        ReplicaAnswerKind.NotFound => "not found",
        _ => kind.ToString().ToLowerInvariant(),
    };

    private static string Count(long count, string what) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {what}{(count == 1 ? "" : "s")}");

    private static object Data(QuorumKey key, QuorumOutcome outcome, ReplicaRing ring) => new
    {
        Key = key.Text,
        Outcome = outcome.Kind.ToString().ToLowerInvariant(),
        Error = outcome.Reason,
        Siblings = outcome.Siblings.Select(sibling => new
        {
            Value = Utf8.IsValid(sibling.Content.Value.Span) ? Encoding.UTF8.GetString(sibling.Content.Value.Span) : null,
            Base64 = Utf8.IsValid(sibling.Content.Value.Span) ? null : Convert.ToBase64String(sibling.Content.Value.Span),
            Dot = sibling.Dot is { } dot ? ClockText.Of(dot, outcome.Clock, ring) : null,
            WrittenAt = sibling.WrittenAt?.ToString(),
        }),
        Clock = outcome.Clock.Count > 0 ? ClockText.Of(outcome.Clock, ring) : null,
        Context = outcome.Context?.ToString(),
        Session = outcome.Session?.ToString(),
        Dot = outcome.Dot is { } written ? ClockText.Of(written, outcome.Clock, ring) : null,
        Replicas = outcome.Answers.Select(answer => new
        {
            Node = answer.Replica.Name,
            StandsFor = answer.StandsFor?.Name,
            Answer = Said(answer.Kind),
            Repaired = answer.NeedsRepair,
        }),
        outcome.Warning,
    };
}
