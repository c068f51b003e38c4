using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;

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

    public static string? Servers(JsonObject answer) =>
        TextTable.Of(answer["servers"]!.AsArray(), ["SERVER", "STATUS", "NAME", "CREATED", "EPOCH"], server =>
            [server!["id"], server["status"], server["name"], server["created"], server["epoch"]]);

    public static string? Ledger(JsonObject answer, IReadOnlyDictionary<string, string> groupNames) =>
        TextTable.Of(answer["entries"]!.AsArray(), ["ENTRY", "TIME", "ACTION", "SERVER", "GROUP", "EPOCH", "DETAIL"], entry =>
            [entry!["seq"], entry["at"], entry["action"], entry["server"],
                groupNames[$"{entry["group"]}"], entry["epoch"], entry["detail"]]);
}
