using ActorDist.Harness.Verdicts;
using Spectre.Console;

namespace ActorDist.NodeVerification.Soak;

/// <summary>Prints a soak's progress. The current activity is a live line on a terminal, and plain lines otherwise.</summary>
internal sealed class SoakProgress : IProgress<string>
{
    private const int PlainWidth = 240;
    private readonly IAnsiConsole _console;
    private string _doing = "";
    private string _last = "";
    private StatusContext? _status;

    /// <summary>Writes to standard output, or to standard error if standard output is reserved for the JSON report.</summary>
    public SoakProgress(bool onlyReport)
    {
        _console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(onlyReport ? Console.Error : Console.Out) });
        if (!_console.Profile.Out.IsTerminal)
            _console.Profile.Width = PlainWidth;
    }

    /// <summary>Runs the soak with a live status line if there is a terminal.</summary>
    public Task WhileAsync(Func<Task> soak) => !_console.Profile.Out.IsTerminal
        ? soak()
        : _console.Status().StartAsync("starting", context =>
        {
            _status = context;
            return soak();
        });

    /// <summary>Sets the current activity.</summary>
    public void Doing(string what)
    {
        _doing = what;
        Report("");
    }

    /// <summary>Updates the progress of the current activity.</summary>
    public void Report(string value)
    {
        var line = value.Length == 0 ? _doing : $"{_doing}: {value}";
        if (string.Equals(line, _last, StringComparison.Ordinal))
            return;
        _last = line;
        if (_status is { } status)
            status.Status(line.EscapeMarkup());
        else if (value.Length == 0)
            _console.MarkupLineInterpolated($"[grey]{line}[/]");
    }

    /// <summary>A verdict, in its colour.</summary>
    public void Verdict(string of, Verdict verdict, string? reason)
    {
        var color = verdict switch
        {
            Harness.Verdicts.Verdict.Held => "green",
            Harness.Verdicts.Verdict.Violated => "red",
            _ => "yellow",
        };
        _console.MarkupLine(
            $"          {of.EscapeMarkup()}: [bold {color}]{verdict.ToString().ToLowerInvariant()}[/]{(reason is null ? "" : ": " + reason.EscapeMarkup())}");
    }

    /// <summary>Prints a permanent line.</summary>
    public void Line(FormattableString markup) => _console.MarkupLineInterpolated(markup);
}
