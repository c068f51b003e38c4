using System.Diagnostics;
using Spectre.Console;

namespace ActorDist.Bench.Registers.Output;

/// <summary>Prints progress on standard error, leaving standard output for the results.</summary>
internal sealed class BenchTimeline
{
    private readonly IAnsiConsole _console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) });
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    /// <summary>Prints a permanent line.</summary>
    public void Say(string line)
    {
        if (_console.Profile.Out.IsTerminal)
            _console.MarkupLine($"[dim]{_clock.Elapsed.TotalSeconds,7:0.0} s[/]  {line.EscapeMarkup()}");
        else
            Console.Error.WriteLine($"{_clock.Elapsed.TotalSeconds,7:0.0} s  {line}");
    }

    /// <summary>Runs a task and, on a terminal, shows its progress beside a spinner.</summary>
    public Task<T> ShowAsync<T>(string title, Func<IProgress<string>, Task<T>> work) => _console.Profile.Out.IsTerminal
        ? _console.Status().StartAsync(title, status => work(new Lines(line => status.Status = $"{title}: {line.EscapeMarkup()}")))
        : work(new Lines(_ => { }));

    private sealed class Lines(Action<string> show) : IProgress<string>
    {
        public void Report(string value) => show(value);
    }
}
