using System.Diagnostics;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

/// <summary>The contract of both tables, on real processes.</summary>
[Slow]
public sealed class ProcessTableSpec : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    private static string Shell => Posix.Program("/bin/sh");

    private string Log => _folder["the output.log"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task Should_start_pause_resume_and_end_a_process(bool portable, bool gracefully)
    {
        Assert.SkipUnless(portable || OperatingSystem.IsLinux(), "Requires Linux.");
        ProcessTable table = portable ? new PortableProcessTable() : new LinuxProcessTable();
        var (started, exitCode) = table.Start(Shell, ["-c", "echo \"$0\"; echo error >&2; exec sleep 300", "a $b 'c'"], Log);
        var process = started!.Value;
        await Eventually.HoldsAsync(() => LoggedProcess.Tail(Log, 5) is ["a $b 'c'", "error"]);
        Assert.Null(table.StateOf(process with { StartTicks = process.StartTicks - TimeSpan.TicksPerMinute }));

        Assert.True(table.Send(process, Signal.Stop));
        await Eventually.HoldsAsync(() => table.StateOf(process) is 'T');
        Assert.True(table.Send(process, Signal.Continue));
        await Eventually.HoldsAsync(() => table.StateOf(process) is 'S');

        Assert.True(table.Send(process, gracefully ? Signal.Terminate : Signal.Kill));
        await Eventually.HoldsAsync(() => table.StateOf(process) is null);
        Assert.Equal(gracefully ? 143 : 137, exitCode());
        Assert.False(table.Send(process, Signal.Continue));
    }

    [Fact]
    public async Task Should_count_a_process_as_ended_before_its_parent_collects_it()
    {
        var table = new PortableProcessTable();
        var parent = table.Start(Shell, ["-c", "sleep 300 & echo $!; exec sleep 300"], Log).Identity!.Value;
        await Eventually.HoldsAsync(() => LoggedProcess.Tail(Log, 1).Count == 1);
        var child = table.Find(int.Parse(LoggedProcess.Tail(Log, 1)[0]))!.Value;

        Assert.True(table.Send(child, Signal.Kill));
        await Eventually.HoldsAsync(() => table.StateOf(child) is null);
        Assert.True(table.Send(parent, Signal.Kill));
    }

    [Fact]
    public async Task Should_append_both_streams_to_the_log_without_shell_redirection()
    {
        foreach (var script in (string[])["echo first", "echo second >&2"])
        {
            var (process, logged) = LoggedProcess.Start(new ProcessStartInfo(Shell, ["-c", script]) { UseShellExecute = false }, Log);
            using (process)
                await logged.WaitAsync(Eventually.Patience, TestContext.Current.CancellationToken);
        }

        Assert.Equal(["first", "second"], LoggedProcess.Tail(Log, 5));
    }
}
