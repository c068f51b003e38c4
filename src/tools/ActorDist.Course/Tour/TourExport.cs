using ActorDist.Harness.Commands;
using ActorDist.Harness.Reports;

namespace ActorDist.Course.Tour;

/// <summary>The tour with its recordings as one HTML file that plays without a cluster.</summary>
internal static class TourExport
{
    private const int ExitUnknown = 3;

    private const string Body = """
        <header class="recorded"><h1>ActorDist</h1>
        <p>A recording of a real Akka.NET cluster that you can run, break and watch yourself.</p></header>
        <main id="tour" class="exported"></main>
        """;

    /// <summary>How long a recording stays at each point where a speaker would talk.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    /// <summary>The page with the latest recording of each step that has finished.</summary>
    public static string Page(Director director)
    {
        var takes = TourStep.All.Select(step => director.Step(step.Name)?.Take(0)).OfType<TakeBody>().Where(take => take.Verdict is not null)
            .ToDictionary(take => take.Step, take => take with { Report = null }, StringComparer.Ordinal);
        return PageOf(new { Steps = TourStep.All, Takes = takes });
    }

    /// <summary>The page around the steps and their recordings, as <c>standalone.js</c> reads them.</summary>
    public static string PageOf(object recordings) => PlayerPage.Of("ActorDist tour, recorded", Body, recordings);

    /// <summary>Runs every step and returns the exit code. The file is rewritten after each step, so an interrupted export keeps its steps.</summary>
    public static async Task<int> RunAsync(Director director, FileInfo file, CancellationToken cancellation)
    {
        var verdicts = new HashSet<string?>(StringComparer.Ordinal);
        foreach (var (index, step) in TourStep.All.Index())
        {
            await director.BeginStepAsync(step.Name, Pause);
            await director.Running.WaitAsync(cancellation);
            var take = director.Step(step.Name)!.Take(0);
            verdicts.Add(take.Verdict);
            Console.WriteLine($"{index + 1,2}/{TourStep.All.Count} {step.Name}: {take.Verdict}. {take.Result}");
            await File.WriteAllTextAsync(file.FullName, Page(director), CancellationToken.None);
        }

        Console.WriteLine($"Open {file.FullName} in a browser.");
        return verdicts.Contains("violated") ? CommandAction.Failed : verdicts.Contains("unknown") ? ExitUnknown : CommandAction.Done;
    }
}
