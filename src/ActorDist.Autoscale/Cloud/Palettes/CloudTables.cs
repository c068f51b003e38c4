using System.Text.Json.Nodes;
using ActorDist.Management.Commands;

namespace ActorDist.Autoscale.Cloud.Palettes;

/// <summary>The simulated cloud's answers as tables for a terminal.</summary>
internal static class CloudTables
{
    public static string? Totals(JsonObject answer) =>
        TextTable.Of([answer], ["SERVERS", "CREATED", "DELETED", "GROUPS", "FENCED CALLS"], totals =>
        [
            totals["servers"], totals["created"], (long?)totals["created"] - (long?)totals["servers"], totals["groups"],
            (long?)totals["refused"] > 0 ? totals["refused"] : null,
        ]);

    public static string? Servers(JsonObject answer)
    {
        var servers = answer["servers"]!.AsArray();
        if (servers.Any(server => server!["pid"] is not null))
        {
            return TextTable.Of(servers, ["SERVER", "STATUS", "PID", "BALANCER", "REQUESTS", "NAME", "FAULT"], server =>
                [server!["id"], server["status"], server["pid"], Balancers(server), server["requests"], server["name"], server["fault"]]);
        }

        return TextTable.Of(servers, ["SERVER", "STATUS", "NAME", "CREATED", "EPOCH", "FAULT"], server =>
            [server!["id"], server["status"], server["name"], server["created"], server["epoch"], server["fault"]]);
    }

    public static string? Ledger(JsonObject answer, IReadOnlyDictionary<string, string> groupNames) =>
        TextTable.Of(answer["entries"]!.AsArray(), ["ENTRY", "TIME", "ACTION", "SERVER", "GROUP", "EPOCH", "DETAIL"], entry =>
            [entry!["seq"], entry["at"], entry["action"], entry["server"],
                groupNames[$"{entry["group"]}"], entry["epoch"], entry["detail"]]);

    private static string Balancers(JsonNode server)
    {
        var nodes = server["nodes"]?.AsArray() ?? [];
        var names = nodes.Select(node => $"{node!["condition"]}" is "DRAINING" ? $"{node["balancer"]} (draining)" : $"{node["balancer"]}");
        return string.Join(", ", names.DefaultIfEmpty("none"));
    }
}
