using System.CommandLine;
using System.Text.Json;
using ActorDist.Cluster.Backups;
using ActorDist.Node.Configuration;
using Akka.Configuration;

namespace ActorDist.Node.Recovery;

/// <summary><c>actordist recover</c>: the command line of <see cref="ForcedRecovery"/>.</summary>
internal static class RecoverCommand
{
    private const string Losses = """
        Forced recovery can lose data:
          - Acknowledged writes that did not reach this disk are lost, with their idempotency records.
          - A transaction that reached this disk only in part may be applied in part.
          - Writes whose outcome was unknown may take effect.
          - If there were more replicas than a bucket's n, quorum store objects placed only on other nodes are lost.
        Stop all nodes of the old cluster first, and never start them on their old data directories again.
        """;

    private static readonly Option<string> To = new("--to") { Description = "The data directory to create.", Required = true };
    private static readonly Option<bool> Force = new("--force-new-cluster") { Description = "Accept the possible loss of data." };
    private static readonly Option<bool> Json = new("--json") { Description = "Print the result as JSON." };
    private static readonly Option<bool> HoldGroups = new("--hold-groups")
    {
        Description = "Has no effect: scaling groups always wait for 'pbm backup finish'.",
    };

    /// <summary>The command takes a node's options, because the data can only be loaded with that node's settings.</summary>
    public static Command Create(IEnumerable<Option> options, Func<ParseResult, NodeOptions> read)
    {
        var command = new Command(
            "recover",
            $"""
            Create a new one-replica cluster from a stopped node's data directory, after a majority of the disks is lost for good.
            Pass the node's usual settings. The old directory keeps its data.

            {Losses}

            Example:
              actordist recover --config /etc/actordist/node.conf --to /var/lib/actordist-recovered --force-new-cluster

            Exit codes: 0 recovered, 1 failed or not confirmed.
            """)
        {
            To, Force, HoldGroups, Json,
        };
        foreach (var option in options)
            command.Options.Add(option);
        command.SetAction((parsed, cancellation) => RunAsync(parsed, read(parsed), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, NodeOptions options, CancellationToken cancellation)
    {
        var (output, error) = (parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error);
        await error.WriteLineAsync(Losses);
        if (!parsed.GetValue(Force))
        {
            await error.WriteLineAsync("Nothing was done. Add --force-new-cluster to continue.");
            return 1;
        }

        try
        {
            var data = parsed.GetRequiredValue(To);
            var recovered = await ForcedRecovery.RunAsync(options, data, error, cancellation);
            await output.WriteLineAsync(parsed.GetValue(Json)
                ? JsonSerializer.Serialize(new { outcome = "recovered", data, recovered }, JsonSerializerOptions.Web)
                : $"""
                Recovered {recovered.Registers} registers, {recovered.Objects} quorum store objects and {recovered.Replicated} CRDT entries.
                Next:
                  1. Start this node with {data} as its data directory. It is the only replica.
                  2. Start the other nodes with empty data directories.
                  3. Add each of them: pbm replicas add -n NAME
                  4. Resend recent requests, then release the scaling groups: pbm backup finish
                """);
            return 0;
        }
        catch (Exception e) when (e is BackupException or SettingException or ConfigurationException or IOException or UnauthorizedAccessException)
        {
            await error.WriteLineAsync($"Recovery failed: {e.Message}");
            return 1;
        }
    }
}
