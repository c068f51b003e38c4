using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Traffic;

namespace ActorDist.Lab.Launcher;

/// <summary>Prints the traffic to an application.</summary>
internal static class AppTrafficOutput
{
    public const string Header = "second  sent    ok  failed  wrong  waiting  retries  p50 ms  max ms";

    public static string Row(int second, TrafficSample now, AppAnswers answers)
    {
        var row = $"{second,6}{now.Sent,6}{now.Acknowledged,6}{now.Failed,8}{now.Wrong,7}{now.Waiting,9}{now.Retries,9}"
            + $"{now.MedianMs,8:0}{now.MaxMs,8:0}";
        var watched = answers.Watched.GroupBy(answer => answer.Text, answer => answer.Node, StringComparer.Ordinal);
        return row + string.Concat(watched.Select(same => $"  {string.Join(',', same)}: {same.Key}"));
    }

    /// <summary>Prints the totals, and returns the exit code.</summary>
    public static int Finish(AppAnswers answers, bool isJson)
    {
        var audit = answers.ToAudit();
        if (isJson)
        {
            var totals = JsonSerializer.SerializeToNode(answers, JsonSerializerOptions.Web)!;
            totals["verdict"] = audit.Verdict;
            Console.WriteLine(totals.ToJsonString());
        }
        else
        {
            Print(answers);
        }

        if (answers.HasVerdict)
            new DemoTimeline(silent: isJson).Verdict(Enum.Parse<Verdict>(audit.Verdict, ignoreCase: true), audit.Sentence);
        if (audit.Verdict is "violated" || answers.Succeeded == 0)
            return CommandAction.Failed;

        var isClean = answers.HasVerdict ? audit.Verdict is "held" : answers is { Failed: 0, Skipped: 0 };
        return isClean ? CommandAction.Done : CommandAction.NotClean;
    }

    private static void Print(AppAnswers answers)
    {
        Console.WriteLine(!answers.HasVerdict
            ? $"{answers.Succeeded} requests succeeded, {answers.Failed} failed. Without --expect, no answer was checked."
            : $"{answers.Succeeded} requests succeeded, {answers.Failed} failed and {answers.Wrong} got a wrong answer.");
        if (answers.Skipped > 0)
            Console.WriteLine($"{answers.Skipped} requests were skipped, because too many were open.");
        if (answers.LastFailure is { } failure)
            Console.WriteLine($"Last failure: {failure}");
        if (answers.LastWrong is { } wrong)
            Console.WriteLine($"Last wrong answer: {wrong}");
        foreach (var watched in answers.Watched)
            Console.WriteLine(watched);
        foreach (var step in answers.Story)
            Console.WriteLine($"  {step.At.ToLocalTime():HH:mm:ss.fff}  {step.Text}");
    }
}
