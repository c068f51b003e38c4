using System.Diagnostics;
using System.Text.Json;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The course of a soak round and of a simulated seed: workloads, faults, healing, progress, final reads and checkers.</summary>
internal sealed class WorkloadRun(IFaultBackEnd cluster, IReadOnlyList<(string Name, ISoakWorkload Clients)> workloads, RunRecorder run, Action<string> doing)
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan HealTimeout = TimeSpan.FromMinutes(6);
    private static readonly TimeSpan FinishTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan RelatedOperationsTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>The timeout of each remaining step after cancellation.</summary>
    private static readonly TimeSpan StoppedTimeout = TimeSpan.FromSeconds(8);

    /// <summary>How long the clients work before the first fault and after the recovery.</summary>
    public TimeSpan Quiet { get; init; }

    /// <inheritdoc cref="RoundResult.Stuck"/>
    public string? Stuck { get; private set; }

    /// <inheritdoc cref="RoundResult.Trouble"/>
    public string? Trouble { get; private set; }

    /// <inheritdoc cref="RoundResult.Progress"/>
    public TimeSpan? Progress { get; private set; }

    /// <summary>When faults were injected, in seconds.</summary>
    public (double From, double To) FaultTime { get; private set; }

    public async Task RunAsync(CancellationToken stop)
    {
        run.Phase("starting");
        await TryAsync("a workload could not start", StartTimeout, token => Task.WhenAll(workloads.Select(each => each.Clients.StartAsync(token))), stop);
        if (Trouble is not null)
            return;
        using var end = new CancellationTokenSource();
        var working = Task.WhenAll(workloads.Select(each => each.Clients.RunAsync(end.Token)));
        await UnlessStoppedAsync(InjectAsync, stop);
        run.Phase("healing");
        doing("healing");
        await HealAsync(stop);
        if (Stuck is null)
            await UnlessStoppedAsync(AwaitProgressAsync, stop);
        if (Stuck is null)
            await UnlessStoppedAsync(AwaitRelatedOperationsAsync, stop);
        await end.CancelAsync();
        await TryAsync("a workload did not finish", FinishTimeout, working.WaitAsync, stop);
        // Heal again, because a node that was downed during the last fault may have learned of it only now.
        await HealAsync(stop);
        run.Phase("reading");
        doing($"reading {Names.Of(workloads.Select(each => each.Name))}");
        if (Stuck is null)
            await TryAsync("the final state could not be read", FinishTimeout, token => Task.WhenAll(workloads.Select(each => each.Clients.FinishAsync(token))), stop);
        if (stop.IsCancellationRequested)
            Trouble ??= Finding.Stopped;
    }

    public List<WorkloadResult> Judge()
    {
        run.Phase(RunRecorder.Judging);
        doing(RunRecorder.Judging);
        return [.. workloads.Select(each => WorkloadResult.Of(each.Name, each.Clients, run))];
    }

    /// <summary>A live view of the kinds of operation that have not succeeded since this call.</summary>
    private static IEnumerable<string> Unanswered(IEnumerable<(string Name, ISoakWorkload Clients)> some) => some
        .SelectMany(each => each.Clients.Kinds, (each, kind) => (each.Name, each.Clients, Kind: kind, Count: each.Clients.AnsweredOf(kind))).ToList()
        .Where(each => each.Clients.AnsweredOf(each.Kind) == each.Count).Select(each => $"no {each.Kind} of {each.Name}");

    private async Task InjectAsync(CancellationToken stop)
    {
        run.Phase("before");
        await Task.Delay(Quiet, stop);
        run.Phase("faults");
        var from = run.Now / 1e9;
        try
        {
            await RecoversAsync(cluster.InjectAsync(Watch, stop));
        }
        finally
        {
            FaultTime = (from, run.Now / 1e9);
        }

        Func<bool> Watch()
        {
            var unanswered = Unanswered(workloads.Where(each => each.Clients.NeedsMajorityOnly));
            return () => !unanswered.Any();
        }
    }

    private Task HealAsync(CancellationToken stop) =>
        Stuck is null ? TryAsync("the cluster had not recovered", HealTimeout, token => RecoversAsync(cluster.HealAsync(token)), stop) : Task.CompletedTask;

    private async Task RecoversAsync(Task step)
    {
        try
        {
            await step;
        }
        catch (Exception e) when (e is ClusterException or UnsafeNodeException)
        {
            Stuck = e is ClusterException ? $"the cluster did not recover after all faults were healed: {e.Message}" : e.Message;
        }
    }

    private async Task AwaitProgressAsync(CancellationToken stop)
    {
        run.Phase("after");
        var (clock, unanswered) = (Stopwatch.StartNew(), Unanswered(workloads));
        if (await Polling.UntilAsync(_ => Task.FromResult(!unanswered.Any()), cluster.ProgressTimeout, Interval, stop))
            Progress = clock.Elapsed;
        else
            Stuck = $"{unanswered.FirstOrDefault()} succeeded for {cluster.ProgressTimeout.TotalSeconds:0} s after all faults were healed";
        await Task.Delay(Quiet, stop);
    }

    /// <summary>After a timeout, the checker that had nothing to test makes the verdict unknown.</summary>
    private async Task AwaitRelatedOperationsAsync(CancellationToken stop)
    {
        var untested = workloads.Select(each => each.Clients).Where(clients => clients.NeedsRelatedOperations).ToList();
        await Polling.UntilAsync(_ => Task.FromResult(AreAllTested()), RelatedOperationsTimeout, Interval, stop);

        bool AreAllTested()
        {
            untested.RemoveAll(IsTested);
            return untested.Count == 0;
        }

        static bool IsTested(ISoakWorkload clients) => clients.Judge().All(judgement => judgement.Reason != UnknownReason.NothingTested);
    }

    private async Task UnlessStoppedAsync(Func<CancellationToken, Task> step, CancellationToken stop)
    {
        try
        {
            await step(stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            Trouble ??= Finding.Stopped;
        }
    }

    /// <summary>Runs a step with a timeout. If the lab itself cannot finish it, the verdict is unknown.</summary>
    private async Task TryAsync(string otherwise, TimeSpan timeout, Func<CancellationToken, Task> action, CancellationToken stop)
    {
        timeout = stop.IsCancellationRequested ? StoppedTimeout : timeout;
        using var bound = new CancellationTokenSource(timeout);
        try
        {
            await action(bound.Token);
        }
        catch (Exception e) when (e is HttpRequestException or ClusterException or OperationCanceledException or InvalidOperationException or IOException or JsonException)
        {
            Trouble ??= e is OperationCanceledException ? $"{otherwise} within {timeout.TotalSeconds:0} s" : $"{otherwise}: {e.Message}";
        }
    }
}
