using System.Diagnostics;
using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>Turns the doctor's findings into a verdict. A fault causes problems by design, so only lasting ones count.</summary>
internal sealed class DoctorVisits(IBreakableCluster cluster, CancellationToken cancellation)
{
    private const int MaxShown = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The doctor reports a missing singleton or shard only after 15 s, and checks every 2 s.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(18);

    /// <summary>Three of the doctor's checks.</summary>
    private static readonly TimeSpan ShortWatch = TimeSpan.FromSeconds(6);

    /// <summary>The doctor remembers a failure for a minute, and a lost message for longer.</summary>
    private static readonly TimeSpan ClearTimeout = TimeSpan.FromSeconds(180);

    /// <summary>Waits until the problems that the faults have caused are gone. The requests must go on meanwhile.</summary>
    /// <exception cref="TestEndedException">Some remain.</exception>
    public async Task RequireRecoveryAsync()
    {
        var clock = Stopwatch.StartNew();
        IReadOnlyList<string> problems = [];
        if (!await Polling.UntilAsync(_ => IsHealthyAsync(), ClearTimeout, Interval, cancellation))
            throw Unhealthy($"The doctor still finds problems {ClearTimeout.TotalSeconds:0} s after the last repair.", problems);

        async Task<bool> IsHealthyAsync()
        {
            await cluster.StartEndedAsync();
            problems = await cluster.ProblemsAsync();
            return problems.Count == 0 && clock.Elapsed > Grace;
        }
    }

    /// <exception cref="TestEndedException">The doctor finds a problem within a few seconds.</exception>
    public async Task RequireNoneAsync(string when)
    {
        if (await WatchAsync() is [_, ..] problems)
            throw Unhealthy($"The doctor finds problems {when}.", problems);
    }

    /// <summary>Ends a test that cannot go on. That is a violation if the doctor knows a cause, and otherwise unknown.</summary>
    public async Task<TestEndedException> ExplainAsync(string reason, AppAnswer? answer)
    {
        string[] reply = answer is null ? [] : [$"{answer.Shortened()}"];
        var isRejected = answer is { IsTransient: false };
        if (isRejected || await WatchAsync() is not [_, ..] problems)
            return new TestEndedException(reason) { Details = reply };
        return Unhealthy($"{reason} The doctor finds problems.", problems, reply);
    }

    private static TestEndedException Unhealthy(string sentence, IReadOnlyList<string> problems, params string[] reply) =>
        new(new Violation(ViolationKind.Unhealthy, sentence, [])) { Details = [.. reply, .. problems.Take(MaxShown)] };

    private async Task<IReadOnlyList<string>> WatchAsync()
    {
        IReadOnlyList<string> problems = [];
        await Polling.UntilAsync(async _ => (problems = await cluster.ProblemsAsync()).Count > 0, ShortWatch, Interval, cancellation);
        return problems;
    }
}
