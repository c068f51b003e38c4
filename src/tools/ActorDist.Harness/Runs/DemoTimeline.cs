using System.Diagnostics;
using ActorDist.Harness.Verdicts;
using Spectre.Console;

namespace ActorDist.Harness.Runs;

/// <summary>Prints one timestamped line per demo event. Uses plain text if the output is not a terminal.</summary>
internal sealed class DemoTimeline
{
    private const int PlainWidth = 160;
    private readonly IAnsiConsole? _console;

    /// <summary>Creates a timeline on standard output.</summary>
    /// <param name="silent">Suppresses all output.</param>
    public DemoTimeline(bool silent)
    {
        if (silent)
        {
            return;
        }

        _console = AnsiConsole.Create(new AnsiConsoleSettings());
        if (!_console.Profile.Out.IsTerminal)
        {
            _console.Profile.Width = PlainWidth;
        }
    }

    /// <summary>The clock for all timestamps of the run.</summary>
    public Stopwatch Clock { get; } = Stopwatch.StartNew();

    /// <summary>Runs a startup task and shows its progress.</summary>
    public Task StartingAsync(Func<IProgress<string>, Task> start) =>
        _console is null ? start(new Progress<string>()) : StartProgress.ShowAsync("starting", start);

    /// <summary>Prints the title line.</summary>
    public void Title(string text) => _console?.MarkupLineInterpolated($"[bold]{text}[/]");

    /// <summary>Prints an event with the current time.</summary>
    public void Event(string what, string detail) => Event(Clock.Elapsed, what, detail);

    /// <summary>Prints an event with the given time.</summary>
    public void Event(TimeSpan at, string what, string detail) =>
        _console?.MarkupLineInterpolated($"[grey]{at.TotalSeconds,7:0.00} s[/]  [bold]{what,-12}[/] {detail}");

    /// <summary>Prints a detail line under the last event.</summary>
    public void Detail(string detail) => _console?.MarkupLineInterpolated($"{"",25}{detail}");

    /// <summary>Prints a table of measurements.</summary>
    public void Table(RunTable table)
    {
        var shown = new Table().Title(table.Title.EscapeMarkup()).SimpleBorder();
        foreach (var column in table.Columns)
        {
            shown.AddColumn(column.EscapeMarkup());
        }

        foreach (var row in table.Rows)
        {
            shown.AddRow([.. row.Select(cell => cell.EscapeMarkup())]);
        }

        _console?.Write(shown);
    }

    /// <summary>Prints the verdict in colour.</summary>
    public void Verdict(Verdict verdict, string? reason)
    {
        var color = verdict switch
        {
            Verdicts.Verdict.Held => "green",
            Verdicts.Verdict.Violated => "red",
            _ => "yellow",
        };

        // Scripts look for the verdict at the start of the last line, so it must not wrap.
        if (_console is { Profile.Out.IsTerminal: false })
            _console.Profile.Width = PlainWidth + (reason?.Length ?? 0);
        _console?.MarkupLine(
            $"[bold {color}]{verdict.ToString().ToLowerInvariant()}[/]{(reason is null ? "" : ": " + reason.EscapeMarkup())}");
    }
}
