using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>Starts ten writes per second through the members that have no fault, and measures how long each takes.</summary>
internal sealed class WaitingClient(IWaitedCluster cluster, int members)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>A write that etcd forwarded to a lost leader is never answered, so a long timeout would only measure itself.</summary>
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromSeconds(60);

    private volatile int _faulty = -1;

    public void Avoid(int member) => _faulty = member;

    /// <summary>Writes until a task ends. Returns the longest wait in seconds.</summary>
    public async Task<double> RunAsync(Task until, CancellationToken cancellation)
    {
        List<Task<double>> writes = [];
        using var timer = new PeriodicTimer(Interval);
        do
            writes.Add(WriteAsync(firstMember: writes.Count, cancellation));
        while (await timer.WaitForNextTickAsync(cancellation) && !until.IsCompleted);
        await until;
        return (await Task.WhenAll(writes)).Max();
    }

    /// <summary>A retry does not cancel the earlier attempts, and the first acknowledgement counts.</summary>
    private async Task<double> WriteAsync(int firstMember, CancellationToken cancellation)
    {
        var id = Guid.NewGuid().ToString("N");
        var clock = Stopwatch.StartNew();
        var waited = new TaskCompletionSource<double>(TaskCreationOptions.RunContinuationsAsynchronously);
        List<Task> attempts = [];
        for (var turn = firstMember; !waited.Task.IsCompleted; turn++)
        {
            cancellation.ThrowIfCancellationRequested();
            if (clock.Elapsed > GiveUpAfter)
                throw new ClusterException($"{cluster.Name} did not acknowledge a write within {GiveUpAfter.TotalSeconds:0} s.");
            if (turn % members == _faulty)
                continue;
            attempts.Add(AttemptAsync(turn % members));
            await Task.WhenAny(waited.Task, Task.Delay(RetryAfter, cancellation));
        }

        await Task.WhenAll(attempts);
        return await waited.Task;

        async Task AttemptAsync(int member)
        {
            using var timeout = new CancellationTokenSource(AttemptTimeout);
            if (await cluster.TryWriteAsync(member, id, timeout.Token))
                waited.TrySetResult(clock.Elapsed.TotalSeconds);
        }
    }
}
