using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Autoscale.Cloud.Palettes;

/// <summary>Serves <see cref="CloudPalette"/>.</summary>
internal sealed class CloudCommands : CommandHandlerActor
{
    private const int Most = 1_000_000;

    private readonly Func<string, Task<string?>> _find;

    public CloudCommands(CloudConsole console, Func<string, Task<string?>> find, Func<string, Task<string>> nameOf)
        : base(CloudPalette.Definition)
    {
        _find = find;
        Process("status", _ => Answer(console.TotalsAsync(), totals =>
            [$"{totals["servers"]} servers | {totals["created"]} ever created | {totals["groups"]} groups | {totals["refused"]} calls of replaced owners refused"],
            CloudTables.Totals));
        Process("servers", (_, arguments) => Answer(
            GroupedAsync(arguments, group => console.ServersAsync(group!)),
            servers => Rows(servers, "servers", "no servers", ServerRow),
            CloudTables.Servers));
        Process("ledger", (command, arguments) =>
        {
            var (after, count) = (arguments.Integer("after", 0, int.MaxValue), arguments.Integer("count", 1, CloudPalette.MaxEntries));
            var ledger = GroupedAsync(arguments, group => console.LedgerAsync(group, after, count));
            Answer(LedgerAsync(ledger, command.IsForTerminal ? nameOf : Task.FromResult));
        });
        Process("fault", (_, arguments) =>
        {
            var fault = FaultOf(arguments);
            Answer(GroupedAsync(arguments, group => console.AddFaultAsync(With(fault, group))), FaultRows);
        });
        Process("faults", _ => Answer(console.FaultsAsync(), FaultRows));
        Process("heal", _ => Answer(console.HealAsync(), FaultRows));
    }

    private static string ServerRow(JsonNode server)
    {
        var row = RowText.Of($"{server["id"]} | {server["status"]} | {server["name"]} | {server["created"]} | epoch {server["epoch"]}");
        if (server["pid"] is { } pid)
            row += RowText.Of($" | pid {pid} | {server["requests"]} requests");
        return row;
    }

    private static JsonObject With(JsonObject fault, string? group)
    {
        if (group is not null)
        {
            fault["group"] = group;
        }

        return fault;
    }

    private static async Task<CommandResponse> LedgerAsync(Task<JsonObject> answer, Func<string, Task<string>> nameOf)
    {
        var ledger = await answer;
        var rows = Rows(ledger, "entries", "nothing was done", entry =>
            RowText.Of($"{entry["seq"]} | {entry["at"]} | {entry["action"]} | {entry["server"]} | {entry["group"]}"
                + $" | epoch {entry["epoch"]} | {entry["token"]} {entry["detail"]}"));
        var groups = ledger["entries"]!.AsArray().Select(entry => $"{entry!["group"]}").Distinct(StringComparer.Ordinal).ToArray();
        var names = groups.Zip(await Task.WhenAll(groups.Select(nameOf))).ToDictionary(StringComparer.Ordinal);
        return new CommandResponse(string.Join('\n', rows), data: ledger).OnTerminal(() => CloudTables.Ledger(ledger, names));
    }

    /// <summary>Runs a request for the group in the arguments, or for all groups if none is given.</summary>
    private async Task<JsonObject> GroupedAsync(CommandArguments arguments, Func<string?, Task<JsonObject>> ask) =>
        arguments.ArgumentValue("group") is not { } called ? await ask(null)
        : await _find(called) is { } group ? await ask(group)
        : throw new CommandRefusedException($"there is no group {called}");

    private static JsonObject FaultOf(CommandArguments arguments)
    {
        var fault = new JsonObject { ["kind"] = arguments.Required("kind"), ["operation"] = arguments.Required("operation") };
        if (arguments.ArgumentValue("delay") is { } delay)
        {
            fault["delay"] = delay;
        }

        foreach (var number in (string[])["times", "status", "limit"])
        {
            if (arguments.ArgumentValue(number) is not null)
            {
                fault[number] = arguments.Integer(number, 0, Most);
            }
        }

        return fault;
    }

    private static IEnumerable<string> FaultRows(JsonObject faults) => Rows(faults, "faults", "no faults", active =>
    {
        var fault = active["fault"]!;
        return RowText.Of($"{fault["kind"]} | {fault["operation"]} | {(fault["group"] is { } group ? $"group {group}" : "all groups")}"
            + $" | {(active["left"] is { } left ? $"{left} calls left" : "until heal")} | met {active["met"]} times");
    });

    private static IEnumerable<string> Rows(JsonObject answer, string list, string otherwise, Func<JsonNode, string> row) =>
        answer[list]!.AsArray().Select(item => row(item!)).DefaultIfEmpty(otherwise);

    private void Answer(Task<JsonObject> answer, Func<JsonObject, IEnumerable<string>> rows, Func<JsonObject, string?>? table = null)
    {
        Answer(RespondAsync());

        async Task<CommandResponse> RespondAsync()
        {
            var found = await answer;
            return new CommandResponse(string.Join('\n', rows(found)), data: found).OnTerminal(() => table?.Invoke(found));
        }
    }

    private void Answer(Task<CommandResponse> answer) => _ = answer.PipeTo(
        Sender, Self, failure: e => new ErroredCommandResponse(e.Message));
}
