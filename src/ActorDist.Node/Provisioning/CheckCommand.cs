using System.CommandLine;
using System.Text.Json;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;

namespace ActorDist.Node.Provisioning;

/// <summary><c>actordist check</c>: validates a node's settings and environment without starting it.</summary>
internal static class CheckCommand
{
    private static readonly Option<bool> Json = new("--json") { Description = "Print the findings as JSON." };

    /// <summary>Creates the command, which takes the same options as a node.</summary>
    public static Command Create(IEnumerable<Option> options, Func<ParseResult, NodeOptions> read)
    {
        var command = new Command(
            "check",
            """
            Validate a node's settings as start-up does, and inspect its certificate, ports, disk, clock and peers.
            Run it as the node's user, with the node's options. The node may be running.

            Example:
              actordist check --config /etc/actordist/node.conf

            Exit codes: 0 the node can start, 2 it cannot.
            """)
        {
            Json,
        };
        foreach (var option in options)
        {
            command.Options.Add(option);
        }

        command.SetAction((parsed, cancellation) => RunAsync(
            read(parsed), parsed.GetValue(Json), parsed.InvocationConfiguration.Output, cancellation));
        return command;
    }

    private static async Task<int> RunAsync(NodeOptions options, bool json, TextWriter output, CancellationToken cancellation)
    {
        var (findings, toOpen) = await LookAsync(options, cancellation);
        var isFit = findings.All(finding => finding.Verdict != Verdict.Fault);
        if (json)
        {
            await output.WriteLineAsync(JsonSerializer.Serialize(new
            {
                ok = isFit,
                open = toOpen,
                findings = findings.Select(finding => new { verdict = Word(finding), about = finding.About, text = finding.Text }),
            }));
        }
        else
        {
            foreach (var finding in findings)
            {
                await output.WriteLineAsync($"{Word(finding),-8}{finding.About}: {finding.Text}");
            }

            await output.WriteLineAsync(isFit ? $"\nOpen {toOpen}." : "\nThe node cannot start. Fix the faults above.");
        }

        return isFit ? 0 : NodeProcess.ExitCannotStart;
    }

    private static async Task<(IReadOnlyList<Finding> Findings, string ToOpen)> LookAsync(NodeOptions options, CancellationToken cancellation)
    {
        try
        {
            var startup = await NodeStartup.ReadAsync(options, cancellation);
            var settings = startup.Settings;
            var check = new NodeCheck(settings);
            List<Finding> findings = [Finding.Good("settings", $"{settings.Name} at {settings.Peers.Self}")];
            findings.AddRange(await check.RunAsync(cancellation));
            if (startup.TokenWarning is { } warning)
                findings.Add(Finding.Doubt("tokens", warning));
            return (findings, check.ToOpen());
        }
        catch (Exception e) when (NodeStartup.IsRefusal(e))
        {
            return ([Finding.Wrong("settings", e.Message.ReplaceLineEndings(" "))], "");
        }
    }

    private static string Word(Finding finding) => finding.Verdict switch
    {
        Verdict.Ok => "ok",
        Verdict.Warning => "warning",
        _ => "fault",
    };
}
