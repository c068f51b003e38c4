using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorDist.Bench.Autoscale.Scaling.Postgres;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Commands;
using ActorDist.Management;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Tables;

/// <summary><c>lab bench-figures</c>. It runs the command that it prints below each table.</summary>
internal static class BenchmarkTablesCommand
{
    private static readonly string Checkout = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    /// <summary>The longest table, of client waits, takes 36 minutes.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromHours(1);

    public static Command Create()
    {
        var only = new Option<string[]>("--only") { Description = "Measure only this table. Repeatable.", HelpName = "TABLE" };
        only.AcceptOnlyFromAmong([.. BenchmarkTables.All.Select(table => table.Name)]);
        var write = new Option<FileInfo>("--write") { Description = "Also replace the tables in this Markdown page." }.AcceptExistingOnly();
        return new Command(
            "bench-figures",
            "Measure all tables of the benchmarks page. Takes over an hour, and requires etcd, PostgreSQL, root and a source checkout. "
            + "Exit code 0: success, 1: a table could not be measured. Example: bench.sh figures --write docs/reference/benchmarks.md")
        {
            only, write,
        }.WithAction((parsed, cancellation) => RunAsync(
            [.. BenchmarkTables.All.Where(table => parsed.GetValue(only) is not [_, ..] names || names.Contains(table.Name, StringComparer.Ordinal))],
            parsed.GetValue(write)?.FullName,
            cancellation));
    }

    private static async Task<int> RunAsync(List<BenchmarkTable> tables, string? page, CancellationToken cancellation)
    {
        if (!File.Exists(Path.Combine(Checkout, "ActorDist.sln")))
            throw new ClusterException("These benchmarks require a source checkout.");
        if (page is not null)
            tables.ForEach(table => Updated(page, table, ""));
        if (tables.Exists(table => table.NeedsEtcd) && EtcdInstallation.Find() is null)
            throw new ClusterException(EtcdInstallation.HowToInstall);
        if (tables.Exists(table => table.NeedsPostgres) && PostgresInstallation.Find() is null)
            throw new ClusterException(PostgresInstallation.HowToInstall);
        var machine = BenchMachine.Here();
        var conditions = $"version {ProductVersion.Current} on {machine.Cores} cores ({machine.Cpu})";
        List<string> failed = [];
        foreach (var (number, table) in tables.Index())
        {
            await Console.Error.WriteLineAsync($"[{number + 1}/{tables.Count}] {table.Name}: {table.Command}");
            var result = table.ExperimentRuns is { } runs
                ? await RunExperimentsAsync(table, runs, cancellation)
                : await RunBenchmarkAsync(table, cancellation);
            if (result is null)
            {
                failed.Add(table.Name);
                continue;
            }

            var text = table.Render(result, conditions);
            Console.WriteLine(text);
            if (page is not null)
                await File.WriteAllTextAsync(page, Updated(page, table, text), CancellationToken.None);
        }

        if (string.Equals(page, Path.Combine(Checkout, "docs", "reference", "benchmarks.md"), StringComparison.Ordinal))
            UpdateReadme(page!);

        return failed is [] ? CommandAction.Done : throw new ClusterException($"Some tables were not measured. Repeat with: --only {string.Join(" --only ", failed)}");
    }

    private static void UpdateReadme(string page)
    {
        var readme = Path.Combine(Checkout, "README.md");
        File.WriteAllText(readme, Headlines.Update(File.ReadAllText(readme), File.ReadAllText(page)));
    }

    private static async Task<JsonNode?> RunBenchmarkAsync(BenchmarkTable table, CancellationToken cancellation)
    {
        var (exitCode, output) = await MeasureAsync(table, cancellation);
        if (exitCode == CommandAction.Done)
            return JsonNode.Parse(output);

        await Console.Error.WriteLineAsync($"{table.Name} ended with exit code {exitCode}. {output}");
        return null;
    }

    /// <summary>Keeps every run that reached a verdict, whether it held or not.</summary>
    private static async Task<JsonNode?> RunExperimentsAsync(BenchmarkTable table, int runs, CancellationToken cancellation)
    {
        JsonArray results = [];
        for (var run = 1; run <= runs; run++)
        {
            var (exitCode, output) = await MeasureAsync(table, cancellation);
            await Console.Error.WriteLineAsync($"Run {run} of {runs} ended with exit code {exitCode}. {output}");
            if (!output.StartsWith('{'))
                return null;

            results.Add(JsonNode.Parse(output));
        }

        return results;
    }

    private static string Updated(string page, BenchmarkTable table, string text) => table.InsertInto(File.ReadAllText(page), text)
        ?? throw new ClusterException(
            $"{page} must contain {table.Marker} once, followed by its end marker, as docs/reference/benchmarks.md does.");

    private static async Task<(int ExitCode, string Output)> MeasureAsync(BenchmarkTable table, CancellationToken cancellation)
    {
        using var process = Tool.Start(new ProcessStartInfo(Path.Combine(Checkout, "scripts", table.Arguments[0]), [.. table.Arguments[1..], "--json"])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            WorkingDirectory = Checkout,
        });
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(Timeout);
        await using var stop = Tool.TerminateOn(process, bound.Token);
        var output = await process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        await process.WaitForExitAsync(CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
        return (process.ExitCode, output);
    }
}
