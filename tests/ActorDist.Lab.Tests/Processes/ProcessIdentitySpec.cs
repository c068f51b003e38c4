using System.Diagnostics;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

[Slow]
public sealed class ProcessIdentitySpec
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(10);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("41 (actordist) S 1 41 41 0 -1 4194560 9 0 0 0 1 2 0 0 20 0 30 0 123456 1 2", 'S', 30, 123456, 30)]
    [InlineData("41 (a) b (c) T 1 41 41 0 -1 4194560 9 0 0 7 1 2 40 7 20 0 1 0 99 1 2", 'T', 1, 99, 500)]
    public void Should_read_state_and_times_whatever_the_command_is_called(string line, char state, int threads, long start, int cpuMs) =>
        Assert.Equal(new ProcStat(state, threads, start) { CpuTime = TimeSpan.FromMilliseconds(cpuMs) }, ProcStat.Parse(line));

    [Theory]
    [InlineData('S', 1, false)]
    [InlineData('T', 1, false)]
    [InlineData('Z', 7, false)]
    [InlineData('Z', 1, true)]
    [InlineData('X', 1, true)]
    public void A_process_counts_as_ended_only_when_all_its_threads_are_gone(char state, int threads, bool ended) =>
        Assert.Equal(ended, new ProcStat(state, threads, 99).HasEnded);

    [Theory]
    [InlineData("")]
    [InlineData("41 (actordist) S 1")]
    public void An_invalid_stat_line_is_rejected(string line) => Assert.Throws<FormatException>(() => ProcStat.Parse(line));

    [Fact]
    public void Should_survive_being_written_to_a_pid_file()
    {
        var self = ProcessIdentity.Of(Environment.ProcessId)!.Value;

        Assert.Equal(self, ProcessIdentity.Parse(self.ToString()));
        Assert.Throws<FormatException>(() => ProcessIdentity.Parse("41"));
    }

    [Fact]
    public async Task Should_never_take_another_process_of_the_same_pid_for_this_one()
    {
        using var process = Sleeper();
        var stranger = ProcessIdentity.Of(process.Id)!.Value with { StartTicks = 1 };

        Assert.False(stranger.IsAlive);
        Assert.False(stranger.Send(Signal.Kill));
        Assert.False(process.HasExited);
        await EndAsync(process);
    }

    [Fact]
    public async Task It_detects_that_a_process_pauses_resumes_and_exits()
    {
        using var process = Sleeper();
        var identity = ProcessIdentity.Of(process.Id)!.Value;

        Assert.True(identity.Send(Signal.Stop));
        await Eventually.HoldsAsync(() => identity.State == 'T');
        Assert.True(identity.Send(Signal.Continue));
        await Eventually.HoldsAsync(() => identity.State == 'S');
        Assert.True(identity.ResidentMebibytes > 0);

        Assert.True(identity.Send(Signal.Kill));
        Assert.True(await identity.WaitEndedAsync(Deadline, Cancellation));
        Assert.False(identity.Send(Signal.Kill));
        Assert.Null(identity.ResidentMebibytes);
        Assert.Equal(128 + (int)Signal.Kill, await ExitCodeAsync(process));
    }

    [Fact]
    public async Task Should_give_up_waiting_for_a_process_that_does_not_end()
    {
        using var process = Sleeper();
        var identity = ProcessIdentity.Of(process.Id)!.Value;

        Assert.False(await identity.WaitEndedAsync(TimeSpan.FromMilliseconds(100), Cancellation));
        await EndAsync(process);
    }

    private static Process Sleeper() => Process.Start(Posix.Program("/bin/sleep"), ["600"]);

    private static async Task<int> ExitCodeAsync(Process process)
    {
        await process.WaitForExitAsync(Cancellation);
        return process.ExitCode;
    }

    private static async Task EndAsync(Process process)
    {
        process.Kill();
        await process.WaitForExitAsync(Cancellation);
    }
}
