using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Course.Experiments;

/// <summary><c>lab report DIR</c> and <c>lab rejudge DIR</c>.</summary>
internal static class RunFolderCommands
{
    /// <summary>Builds the commands.</summary>
    public static IEnumerable<Command> Create()
    {
        var folder = new Argument<DirectoryInfo>("folder") { Description = "The run's output directory." };
        yield return new Command("report", "Regenerate the report of a run. Example: lab.sh report FOLDER")
        {
            folder,
        }.WithAction((parsed, _) => Task.FromResult(Guarded(() => Report(new RunFolder(parsed.GetRequiredValue(folder).FullName)))));
        yield return new Command(
            "rejudge",
            "Check a run's histories again and regenerate its report. The experiment's overall verdict is kept, because it also depends "
            + "on counts. Exit code 0: no verdict changed, 1: a verdict changed, 2: no such run. Example: lab.sh rejudge FOLDER")
        {
            folder,
        }.WithAction((parsed, _) => Task.FromResult(Guarded(() => Rejudge(new RunFolder(parsed.GetRequiredValue(folder).FullName)))));
    }

    private static int Guarded(Func<int> action)
    {
        try
        {
            return action();
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"error: {e.Message}");
            return CommandAction.BadUsage;
        }
    }

    private static int Report(RunFolder folder)
    {
        var (run, histories) = folder.Read();
        folder.Write(run, histories);
        Console.WriteLine(folder.Report);
        return CommandAction.Done;
    }

    private static int Rejudge(RunFolder folder)
    {
        var (run, histories) = folder.Read();
        var (differ, judged) = (false, new List<CheckedHistory>());
        foreach (var history in histories)
        {
            var again = history.JudgedAgain();
            judged.Add(again);
            foreach (var (model, verdict) in again.Verdicts)
            {
                var before = history.Verdicts.GetValueOrDefault(model)?.Verdict;
                differ |= before != verdict.Verdict;
                Console.WriteLine(
                    $"{history.Store,-12} {model,-20} {Word(verdict.Verdict)}{(before == verdict.Verdict ? "" : $" (was {Word(before)})")}: {verdict.Sentence}");
            }
        }

        folder.Write(run, judged);
        Console.WriteLine(histories.Count == 0 ? "this run has no history to check" : folder.Report);
        return differ ? CommandAction.Failed : CommandAction.Done;
    }

    private static string Word(Verdict? verdict) => verdict?.ToString().ToLowerInvariant() ?? "not judged";
}
