using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary><c>lab upgrade</c>: a rolling upgrade and rollback under load.</summary>
internal static class UpgradeCommand
{
    private const int ExitViolated = 1;

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var from = new Option<FileInfo>("--from") { Description = "Path to the actordist executable to upgrade from.", Required = true };
        var to = new Option<FileInfo>("--to") { Description = "Path to the actordist executable to upgrade to.", Required = true };
        from.AcceptExistingOnly();
        to.AcceptExistingOnly();
        var oneWay = new Option<bool>("--one-way")
        {
            Description = "Skip the rollback, for an older version that cannot read the newer one's data."
        };
        var finalize = new Option<bool>("--finalize") { Description = "End with a finalized upgrade. --from must have older formats." };
        var data = new Option<DirectoryInfo>("--data")
        {
            Description = "Start from a copy of a new cluster's data directories: n1, n2 and n3 in this folder.",
        };
        data.AcceptExistingOnly();
        var settings = new Option<string[]>("--set") { Description = "A setting for every node, as path=value. May be repeated." };
        var keep = new Option<bool>("--keep") { Description = "Keep the nodes' logs and data." };
        var json = new Option<bool>("--json") { Description = "Print only the report, as JSON." };
        return new Command(
            "upgrade",
            "Test a rolling upgrade and rollback under load. "
            + "Example: lab upgrade --from old/actordist --to new/actordist (scripts/upgrade.sh builds both)")
        {
            from, to, oneWay, finalize, data, settings, keep, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-upgrade-").FullName);
            var timeline = new DemoTimeline(parsed.GetValue(json));
            UpgradeReport? report = null;
            try
            {
                var run = new UpgradeRun(home, timeline)
                {
                    Finalizes = parsed.GetValue(finalize),
                    Data = parsed.GetValue(data)?.FullName,
                    Settings = parsed.GetValue(settings) ?? [],
                };
                report = await run.RunAsync(
                    parsed.GetRequiredValue(from).FullName, parsed.GetRequiredValue(to).FullName, parsed.GetValue(oneWay), cancellation);
            }
            finally
            {
                await new ClusterControl(home).KillAllAsync();
                if (report?.Verdict == Verdict.Held && !parsed.GetValue(keep))
                    Directory.Delete(home.Folder, recursive: true);
                else
                    await Console.Error.WriteLineAsync($"Node logs and data were kept in {home.Folder}");
            }

            timeline.Verdict(report.Verdict, report.Reason);
            Console.WriteLine(report.ToJson());
            return report.Verdict switch { Verdict.Held => CommandAction.Done, Verdict.Violated => ExitViolated, _ => CommandAction.NotClean };
        });
    }
}
