using ActorDist.Course.Maelstrom;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using Xunit;

namespace ActorDist.SystemTests.ForeignNodes;

/// <summary>The result of <c>lab node test</c>.</summary>
/// <param name="ExitCode">The exit code.</param>
/// <param name="Run">The saved run, or null if nothing was started.</param>
/// <param name="Report">The human-readable report.</param>
internal sealed record NodeTestRun(int ExitCode, RunRecord? Run, string Report)
{
    /// <summary>The verdict, and its reason if there is one.</summary>
    public string Verdict => $"{Run?.Verdict.ToString().ToLowerInvariant() ?? "nothing"}{(Run?.Reason is { } reason ? $": {reason}" : "")}";

    /// <summary>Runs the command.</summary>
    /// <param name="home">The folder in which the report's folder is created.</param>
    /// <param name="arguments">The arguments after <c>node test</c>.</param>
    public static async Task<NodeTestRun> RunAsync(string home, params IEnumerable<string> arguments)
    {
        var folder = Path.Combine(home, Path.GetRandomFileName());
        var exit = await NodeCommand.Create().Parse(["test", "--json", "--report", folder, .. arguments]).InvokeAsync(cancellationToken: TestContext.Current.CancellationToken);
        return File.Exists(Path.Combine(folder, "run.json"))
            ? new NodeTestRun(exit, new RunFolder(folder).Read().Run, await File.ReadAllTextAsync(Path.Combine(folder, "report.html"), TestContext.Current.CancellationToken))
            : new NodeTestRun(exit, Run: null, "");
    }
}
