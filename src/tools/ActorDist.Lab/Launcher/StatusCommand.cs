using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using Spectre.Console;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster status</c>.</summary>
internal static class StatusCommand
{
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter<NodeState>(JsonNamingPolicy.CamelCase) },
    };

    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object instead of the table." };
        return new Command("status", "Show each node's process, membership, addresses, shards and health, and any old code.") { json }
            .WithAction(async (parsed, cancellation) =>
            {
                var home = ClusterCommand.OpenHome(parsed);
                _ = home.Spec;
                var health = await ClusterHealth.ReadAsync(home, cancellation);
                var nodes = await ClusterStatus.ReadAsync(home, cancellation);
                var cloud = await ClusterStatus.ReadCloudAsync(home, cancellation);
                if (parsed.GetValue(json))
                {
                    var dashboard = home.Dashboard is { State: NodeState.Running } running ? running.Http : null;
                    var app = home.Spec.App?.Name;
                    Console.WriteLine(JsonSerializer.Serialize(new { home = home.Folder, app, nodes, cloud, health, dashboard }, Format));
                }
                else
                {
                    // Use at least 120 columns, or the table would break addresses and numbers across lines.
                    AnsiConsole.Profile.Width = Math.Max(AnsiConsole.Profile.Width, 120);
                    if (home.Spec.App is { } app)
                        Console.WriteLine($"Application: {app.Name}");
                    AnsiConsole.Write(TableOf(nodes, health));
                    foreach (var node in nodes.Where(node => node.IsCoordinator))
                        Console.WriteLine($"The shard coordinator is on {node.Name}, the oldest member.");
                    if (cloud is not null)
                    {
                        Console.WriteLine(cloud);
                    }

                    SideProcesses.PrintDashboard(home);
                    Console.WriteLine(health);
                    if (OldCode.Describe([.. nodes.Where(node => node.RunsOldCode).Select(node => node.Name)]) is { } notice)
                        Console.WriteLine(notice);
                }

                return CommandAction.Done;
            });
    }

    private static Table TableOf(IReadOnlyList<NodeStatus> nodes, ClusterHealth health)
    {
        var table = new Table().Border(TableBorder.None);
        foreach (var title in (string[])["node", "pid", "process", "member", "reaches", "http", "pbm", "MiB", "shards"])
        {
            table.AddColumn(new TableColumn(title).NoWrap());
        }

        foreach (var node in nodes)
        {
            var seen = health.Views.FirstOrDefault(view => string.Equals(view.Node, node.Name, StringComparison.Ordinal));
            table.AddRow(
                node.Name,
                node.Pid?.ToString() ?? "-",
                node.Process.ToString().ToLowerInvariant(),
                seen?.State is null or "member" ? node.Member ?? "-" : seen.State,
                ReachOf(node, seen),
                node.Http,
                node.Pbm ?? "-",
                node.ResidentMebibytes?.ToString("0") ?? "-",
                node.Shards?.ToString() ?? (node.Member is null ? "-" : "?"));
        }

        return table;
    }

    private static string ReachOf(NodeStatus node, HealthView? seen)
    {
        if (seen is null)
            return node.Process == NodeState.Running ? "?" : "-";
        return seen.State is AgentSettings.NonMemberState ? "-" : $"{seen.Reaches().Length} of {seen.Nodes.Count}";
    }
}
