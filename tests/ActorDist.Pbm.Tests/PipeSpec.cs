using System.Diagnostics;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Node.Tests.Commands;
using Akka.Actor;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>Runs pbm in shell pipelines.</summary>
[Slow]
[FullTier]
public sealed class PipeSpec
{
    private static readonly string Pbm = Path.Combine(AppContext.BaseDirectory, "pbm");

    [Theory]
    [InlineData("cluster tail | head -n 1")]
    [InlineData("log tail | true")] // a stream without output
    [InlineData("--json phi tail -i 1m | head -n 1")]
    public async Task A_stream_ends_when_its_pipe_is_closed(string line)
    {
        await using var host = await PbmHost.StartAsync();
        var (_, output, errors) = await ShellAsync(
            $"exec 3>&1; {{ '{Pbm}' {host.Address} {line.Replace("|", "; echo ended $? >&3; } |", StringComparison.Ordinal)}");
        Assert.EndsWith("ended 0\n", output, StringComparison.Ordinal);
        Assert.Equal("", errors);
    }

    [Fact]
    public async Task A_stream_continues_if_it_is_redirected_to_a_file()
    {
        await using var host = await PbmHost.StartAsync();
        using var folder = new TemporaryDirectory();

        var (_, output, _) = await ShellAsync($"""
            cd '{folder.Path}'; touch lines
            '{Pbm}' {host.Address} --json phi tail -i 200ms >lines &
            while kill -0 $! && [ $(wc -l <lines) -lt 3 ]; do sleep 0.1; done
            kill $! && echo streaming
            """);

        Assert.Equal("streaming\n", output);
    }

    [Fact]
    public async Task Users_text_reaches_the_terminal_escaped_and_in_its_row()
    {
        await using var host = await PbmHost.StartAsync(more: new SayPalette());
        var (code, output, _) = await ShellAsync($"printf 'a\\033[2Jb\\rc\\302\\233\\n' | '{Pbm}' {host.Address} say row -t@-");
        Assert.Equal((0, "said | a\\u001b[2Jb\\rc\\u009b\\n\n"), (code, output));
        (_, output, _) = await ShellAsync($"'{Pbm}' {host.Address} say raw -t=\"$(printf 'a\\033b\\nc')\"");
        Assert.Equal("a\\u001bb\nc\n", output);
    }

    private static async Task<(int Code, string Output, string Errors)> ShellAsync(string line)
    {
        using var shell = Process.Start(new ProcessStartInfo(Posix.Program("/bin/sh"), ["-c", line])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(TimeSpan.FromSeconds(20));
        try
        {
            var (output, errors) = (shell.StandardOutput.ReadToEndAsync(patience.Token), shell.StandardError.ReadToEndAsync(patience.Token));
            await shell.WaitForExitAsync(patience.Token);
            return (shell.ExitCode, await output, await errors);
        }
        finally
        {
            if (!shell.HasExited)
                shell.Kill(entireProcessTree: true);
        }
    }

    private sealed class SayPalette() : CommandPaletteHandler(new CommandPalette("say", "repeats", [Say("row"), Say("raw")]))
    {
        public override Props HandlerProps => Props.Create(() => new Handler(Palette));

        private static CommandDefinition Say(string name) => new CommandDefinitionBuilder().WithName(name)
            .WithArgument(b => b.WithName("text").WithSwitch("-t").IsMandatory(true)).Build();

        private sealed class Handler : CommandHandlerActor
        {
            public Handler(CommandPalette palette)
                : base(palette)
            {
                Process("row", (_, arguments) => Reply(RowText.Of($"said | {arguments.Required("text")}")));
                Process("raw", (_, arguments) => Reply(arguments.Required("text")));
            }
        }
    }
}
