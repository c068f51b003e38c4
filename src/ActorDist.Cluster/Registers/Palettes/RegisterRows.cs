using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Formats the responses of the <c>register</c> commands.</summary>
internal static class RegisterRows
{
    /// <summary>Prints the name with the version and result, or with the outcome and reason.</summary>
    /// <param name="name">The register's name.</param>
    /// <param name="result">The operation's result.</param>
    /// <param name="said">Describes a successful write. Null for a read, which prints the value.</param>
    public static CommandResponse Result(string name, RegisterResult result, Func<RegisterResult, string>? said)
    {
        var outcome = Outcome(result);
        var isText = Utf8.IsValid(result.Value.Span);
        var isRead = result.IsOk && said is null;
        var data = new
        {
            Key = name,
            Outcome = outcome,
            Version = result.Outcome == OutcomeKind.Done ? result.Version : null,
            Value = isRead && isText ? Encoding.UTF8.GetString(result.Value.Span) : null,
            Base64 = isRead && !isText ? Convert.ToBase64String(result.Value.Span) : null,
            Number = result.IsOk && !isRead ? result.Number : (long?)null,
            AgeMs = result.Age?.TotalMilliseconds,
            QuorumContactMs = result.LastQuorumContact?.TotalMilliseconds,
            result.Error,
            IsRepeat = RepeatText.Flag(result.IsReplay),
        };
        var ages = string.Concat(
            result.Age is { } age ? $" | {Milliseconds(age)} old" : "",
            result.LastQuorumContact is { } contact ? $" | quorum {Milliseconds(contact)} ago" : "");
        return result.IsOk
            ? new CommandResponse($"{name} | version {result.Version}{ages} | {said?.Invoke(result) ?? ValueText.Of(result.Value.Span)}", data: data)
                .OnTerminal(() => Table(name, result, result.IsReplay ? replay => $"{said!(replay)} ({RepeatText.Cell})" : said))
            : new ErroredCommandResponse($"{name} | {outcome}{ages}{Reason(result)}", data: data)
            {
                Fault = result is { Outcome: OutcomeKind.Done, Status: RegisterStatus.NotFound } ? CommandFault.Absent : CommandFaults.Of(result.Outcome),
            };
    }

    public static string Entry(RegisterEntry entry) =>
        entry.Exists ? $"{entry.Key} | version {entry.Version} | {ValueText.Of(entry.Value.Span)}" : $"{entry.Key} | absent";

    /// <summary>Formats one change in a watch. A terminal gets the headers with the first.</summary>
    public static CommandResponse Watched(RegisterEntry entry, bool isFirst, bool isLast)
    {
        var value = entry.Exists ? ValueText.Of(entry.Value.Span) : "(absent)";
        return new CommandResponse(Entry(entry), final: isLast, data: RegisterEntryJson.Of(entry))
            .OnTerminal(() => TextTable.Streamed(["KEY", "VERSION", "VALUE"], [entry.Key, entry.Version, value], isFirst));
    }

    public static CommandResponse Listing(RegisterListing page, bool withValues)
    {
        var rows = page.Registers.Select(entry => withValues ? Entry(entry) : entry.Key);
        var note = page.Next is not { } next ? null : $"(continue with --after '{next.Replace("'", @"'\''", StringComparison.Ordinal)}')";
        return CommandResponse.Rows(rows, note, RegisterListingJson.Of(page, withValues)).OnTerminal(() => !withValues
            ? null
            : TextTable.Of(page.Registers, ["KEY", "VERSION", "VALUE"], entry =>
                entry.Exists ? [entry.Key, entry.Version, ValueText.Of(entry.Value.Span)] : [entry.Key, "absent"]));
    }

    /// <summary>Prints one row per replica, including those that did not answer.</summary>
    public static CommandResponse Inspection(RegisterKey key, IReadOnlyList<RegisterInspection> inspections, ReplicasView view)
    {
        var silent = view.Configuration.Members.Select(member => member.Name)
            .Except(inspections.Select(inspection => inspection.Node), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToArray();
        var rows = inspections.OrderBy(inspection => inspection.Node, StringComparer.Ordinal).Select(Row)
            .Concat(silent.Select(node => $"{node} | no answer"));
        var data = new { Key = key.Text, Replicas = inspections, Silent = silent };
        if (inspections.Count > 0)
            return new CommandResponse(string.Join('\n', rows), data: data).OnTerminal(() => Table(inspections, silent));
        return new ErroredCommandResponse(
            view.WaitingFor is { } waiting ? $"the registers are not bootstrapped yet: {waiting}" : "no replica answered", data: data);
    }

    private static string? Table(string name, RegisterResult result, Func<RegisterResult, string>? said)
    {
        var age = result.Age is { } old ? Milliseconds(old) : null;
        var lastQuorum = result.LastQuorumContact is { } contact ? $"{Milliseconds(contact)} ago" : null;
        var value = said is null ? ValueText.Of(result.Value.Span) : null;
        return TextTable.OfOne(
            ["KEY", "VERSION", "AGE", "LAST QUORUM", "VALUE", "RESULT"],
            [name, result.Version, age, lastQuorum, value is "" ? "(empty)" : value, said?.Invoke(result)]);
    }

    private static string Table(IReadOnlyList<RegisterInspection> inspections, string[] silent) => TextTable.Lines(
        TextTable.Of(
            inspections.OrderBy(held => held.Node, StringComparer.Ordinal),
            ["NODE", "PROMISED", "ACCEPTED", "CHOSEN", "STATE", "OPERATIONS", "ROUND"],
            held => [held.Node, held.Promised, held.Accepted, held.Chosen, State(held), held.Operations, held.Round]),
        TextTable.NoAnswerFrom(silent));

    private static string Row(RegisterInspection held) =>
        $"{held.Node} | promised {held.Promised} | accepted {held.Accepted} | chosen {held.Chosen} | {State(held)}"
        + $" | operations: {held.Operations} | {held.Round ?? "idle"}";

    private static string State(RegisterInspection held) =>
        held.Accepted is "none" ? "nothing" : $"version {held.Version}, {(held.Exists ? $"{held.Bytes} bytes" : "deleted")}";

    private static string Outcome(RegisterResult result) => result switch
    {
        { Outcome: not OutcomeKind.Done } => result.Outcome.ToString().ToLowerInvariant(),
        { Status: RegisterStatus.NotFound } => "absent",
        _ => JsonNamingPolicy.KebabCaseLower.ConvertName(result.Status.ToString()),
    };

    private static string Reason(RegisterResult result) => result switch
    {
        { Outcome: not OutcomeKind.Done, Error: { } error } => $" | {error}",
        { Status: RegisterStatus.NotFound } => "",
        { Version: { } version, Error: { } error } => $" | changed last by version {version} | {error}",
        { Version: { } version } => $" | changed last by version {version}",
        _ => " | no such register",
    };

    private static string Milliseconds(TimeSpan time) => $"{Math.Ceiling(time.TotalMilliseconds):0} ms";
}
