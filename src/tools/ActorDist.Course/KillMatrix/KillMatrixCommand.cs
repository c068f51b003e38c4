using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Course.KillMatrix.Replicas;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Testbed.Processes;
using Spectre.Console;

namespace ActorDist.Course.KillMatrix;

/// <summary><c>lab killmatrix</c>.</summary>
internal static class KillMatrixCommand
{
    private const int PlainWidth = 200;

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter<Verdict>(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Every mutant, the quick ones first.</summary>
    internal static IReadOnlyList<IMutant> Mutants { get; } =
        [.. ReplicaMutants.All.Select(replica => new ReplicaMutant(replica)), .. SimulatedMutant.All, .. NodeMutant.All];

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var simulated = new Option<bool>("--simulated") { Description = "Run only the simulated mutants, which take seconds." };
        var control = new Option<bool>("--control") { Description = "Also run each experiment on correct nodes, on which its claim must hold." };
        var json = new Option<bool>("--json") { Description = "Print the matrix as one JSON object on the last line." };
        var mutant = new Option<string[]>("--mutant")
        {
            Description = "Run only this mutant. May be repeated.",
            DefaultValueFactory = _ => []
        };
        mutant.AcceptOnlyFromAmong([.. Mutants.Select(each => each.Name)]);
        var experiment = new Option<string[]>("--experiment")
        {
            Description = "Run only this experiment. May be repeated.",
            DefaultValueFactory = _ => []
        };
        experiment.AcceptOnlyFromAmong([.. Mutants.SelectMany(each => each.Catchers).Distinct(StringComparer.Ordinal)]);
        var command = new Command(
            "killmatrix",
            "Check that the experiments detect broken nodes. Break one rule at a time, in simulated replicas and in clusters of real nodes, and show which experiment catches it. "
            + "Exit code 0 only if every mutant is caught and every experiment catches one. Example: lab.sh killmatrix --experiment cap")
        {
            simulated, mutant, experiment, control, json,
        };
        return command.WithAction((parsed, cancellation) =>
        {
            var (names, catchers) = (parsed.GetRequiredValue(mutant), parsed.GetRequiredValue(experiment));
            var chosen =
                from each in Mutants
                where names.Length == 0 || names.Contains(each.Name, StringComparer.Ordinal)
                where !parsed.GetValue(simulated) || string.Equals(each.World, Worlds.Simulated, StringComparison.Ordinal)
                from catcher in each.Catchers
                where catchers.Length == 0 || catchers.Contains(catcher, StringComparer.Ordinal)
                select (each, catcher);
            return RunAsync([.. chosen], parsed.GetValue(control), parsed.GetValue(json), cancellation);
        });
    }

    private static async Task<int> RunAsync(
        IReadOnlyList<(IMutant Mutant, string Catcher)> chosen, bool hasControl, bool json, CancellationToken cancellation)
    {
        if (!NodeProcess.HasMutants && chosen.Any(each => each.Mutant is NodeMutant))
        {
            throw new ClusterException(
                "The program actordist-mutant was not found. It is not part of the packages. Pass --simulated to check only the "
                + "simulated mutants, or run the kill matrix in a source checkout after 'dotnet build -c Release'.");
        }

        var console = AnsiConsole.Create(new AnsiConsoleSettings());
        if (!console.Profile.Out.IsTerminal)
            console.Profile.Width = PlainWidth;
        var (meetings, broken) = (new List<MutantTrial>(), new List<string>());
        var clock = Stopwatch.StartNew();
        if (hasControl)
        {
            var onNodes = chosen.Where(each => each.Mutant is NodeMutant).Select(each => each.Catcher).Distinct(StringComparer.Ordinal);
            foreach (var catcher in onNodes)
            {
                var (verdict, reason) = await NodeMutant.RunAsync(catcher, mutant: null, cancellation);
                if (verdict != Verdict.Held)
                    broken.Add(catcher);
                if (!json)
                    console.MarkupLineInterpolated($"control   [bold]{catcher}[/] {verdict.ToString().ToLowerInvariant()}{(reason is null ? "" : ": " + reason)}");
            }
        }

        foreach (var (mutant, catcher) in chosen)
        {
            var began = clock.Elapsed;
            var (verdict, reason) = await mutant.MeetAsync(catcher, cancellation);
            var meeting = new MutantTrial(mutant.Name, mutant.World, catcher, verdict, reason, Math.Round((clock.Elapsed - began).TotalSeconds, 1));
            meetings.Add(meeting);
            if (!json)
                Print(console, meeting, meetings.Count, chosen.Count);
        }

        var matrix = new Matrix(meetings);
        var isFull = matrix.IsFull && broken.Count == 0;
        if (json)
        {
            Console.WriteLine(JsonSerializer.Serialize(
                new { full = isFull, matrix.Escaped, matrix.Blind, notHeldByControl = broken, matrix.Meetings }, Format));
            return isFull ? CommandAction.Done : CommandAction.Failed;
        }

        console.Write(TableOf(matrix));
        Say("undetected mutants", matrix.Escaped);
        Say("experiments that caught no mutant", matrix.Blind);
        Say("experiments that did not hold on correct nodes", broken);
        console.WriteLine($"{(isFull ? "passed: every mutant was caught, and every experiment caught one" : "failed")}; {clock.Elapsed.TotalMinutes:0.0} minutes");
        return isFull ? CommandAction.Done : CommandAction.Failed;

        void Say(string what, IReadOnlyList<string> names)
        {
            if (names.Count > 0)
                console.MarkupLineInterpolated($"[red]{what}[/]: {string.Join(", ", names)}");
        }
    }

    private static void Print(IAnsiConsole console, MutantTrial meeting, int number, int of)
    {
        var (color, mark) = meeting.IsCaught ? ("green", "caught") : ("red", $"{meeting.Verdict.ToString().ToLowerInvariant()}");
        console.MarkupLine(
            $"[grey]{number,2}/{of}[/] [{color}]{mark,-8}[/] [bold]{meeting.Mutant.EscapeMarkup()}[/] by {meeting.Catcher} ({meeting.Seconds:0.0} s): {FirstLine(meeting.Reason).EscapeMarkup()}");
    }

    /// <summary>Shortens a reason, which may include the log of a node that exited.</summary>
    private static string FirstLine(string? reason) => (reason ?? "").Split('\n', 2)[0].TrimEnd();

    private static Table TableOf(Matrix matrix)
    {
        var table = new Table().Border(TableBorder.Minimal).AddColumns("mutant", "runs in", "caught by", "not caught by");
        foreach (var row in matrix.Meetings.GroupBy(meeting => (meeting.Mutant, meeting.World)))
        {
            table.AddRow(
                row.Key.Mutant.EscapeMarkup(),
                row.Key.World,
                string.Join(", ", row.Where(meeting => meeting.IsCaught).Select(meeting => meeting.Catcher)),
                string.Join(", ", row.Where(meeting => !meeting.IsCaught).Select(meeting => $"{meeting.Catcher} ({meeting.Verdict.ToString().ToLowerInvariant()})")));
        }

        return table;
    }
}
