using ActorDist.Pbm.Output;
using ActorDist.Pbm.Protocol;
using Spectre.Console;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class ProgressBarTests
{
    [Fact]
    public void A_terminal_shows_the_count()
    {
        using var screen = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.Yes, Out = new AnsiConsoleOutput(screen) });
        (console.Profile.Width, console.Profile.Height, console.Profile.Capabilities.Interactive) = (120, 24, true);
        using (var bar = new ProgressBar(console))
            bar.Show(new PbmFrames.Progress(3, 9, "requests"));

        Assert.Contains("3/9 requests", screen.ToString(), StringComparison.Ordinal);
    }
}
