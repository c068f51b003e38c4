using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Testbed.Nodes;

namespace ActorDist.Testbed;

public sealed partial class TestedCluster
{
    /// <summary>The nemeses that were requested, and whether each has run.</summary>
    internal ConcurrentDictionary<string, bool> Nemeses { get; } = new(StringComparer.Ordinal);

    /// <summary>Each run of random faults, with the <see cref="Stopwatch"/> timestamp of its start.</summary>
    internal ConcurrentQueue<(long Start, FaultTraffic Traffic)> RandomRuns { get; } = [];

    /// <summary>
    /// Injects and heals random faults on running nodes, one at a time. A node that exits meanwhile is restarted after 2 s. The same seed
    /// gives the same sequence if the same nodes run. <see cref="Output"/> gets the downtime and the number of answered operations.
    /// </summary>
    /// <param name="seed">The random seed.</param>
    /// <param name="time">The total duration.</param>
    /// <param name="interval">The mean duration of a fault, and of the gap between faults.</param>
    /// <param name="nemeses">The kinds of fault, such as <see cref="Nemesis.Partition"/>.</param>
    /// <returns>Descriptions of the injected faults, for a failure message.</returns>
    public Task<IReadOnlyList<string>> BreakAtRandomAsync(int seed, TimeSpan time, TimeSpan interval, params Nemesis[] nemeses) =>
        Use(this).RunSupervisedAsync(seed, time, interval, nemeses);

    private async Task<IReadOnlyList<string>> RunSupervisedAsync(int seed, TimeSpan time, TimeSpan interval, Nemesis[] nemeses)
    {
        ArgumentOutOfRangeException.ThrowIfZero(nemeses?.Length ?? 0, nameof(nemeses));
        var traffic = new FaultTraffic(time);
        RandomRuns.Enqueue((Stopwatch.GetTimestamp(), traffic));
        var supervisor = new NodeSupervisor(this);
        IReadOnlyList<string> done;
        await using (supervisor)
            done = await RunNemesesAsync(seed, time, interval, nemeses!, traffic);
        Output($"Random faults: {done.Count} in {time.TotalSeconds:0} s. Downtime: {supervisor.Summary}. {traffic.Summary}");
        return done;
    }

    private async Task<IReadOnlyList<string>> RunNemesesAsync(
        int seed, TimeSpan time, TimeSpan interval, Nemesis[] nemeses, FaultTraffic traffic)
    {
        foreach (var nemesis in nemeses)
            Nemeses.TryAdd(nemesis.Name, false);
        var random = new Random(seed);
        var done = new List<string>();
        var clock = Stopwatch.StartNew();
        var unused = nemeses.ToList();
        var began = Simulator?.StartTimestamp ?? Stopwatch.GetTimestamp();
        while (await PassedAsync())
        {
            // In a simulation, draw unused nemeses first. Otherwise some seed in a sweep would never draw one, and its verdict would be
            // unknown.
            var choice = Simulator is not null && unused.Count > 0 ? unused : [.. nemeses];
            var nemesis = choice[random.Next(choice.Count)];
            unused.Remove(nemesis);
            // In a simulation, give each fault its own random source, so that leaving one out does not change the later ones.
            var own = Simulator is null ? random : new Random(random.Next());
            if (Simulator?.MayInjectFault() is false)
            {
                await PassedAsync();
                continue;
            }

            var fault = await Faults.RunAsync(nemesis.Name, () => nemesis.Begin(this, own));
            Nemeses[nemesis.Name] = true;
            traffic.FaultBegan();
            done.Add(FormattableString.Invariant($"{Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s: {fault.What}"));
            await PassedAsync();
            await fault.EndAsync();
            Faults.Recovered();
        }

        return done;

        async Task<bool> PassedAsync()
        {
            var wait = 2 * random.NextDouble() * interval;
            var left = time - clock.Elapsed;
            if (left > TimeSpan.Zero)
                await Task.Delay(wait < left ? wait : left);
            // Check the wait as well as the clock. A delay is rounded down to milliseconds, so the clock may stop just short of the
            // deadline.
            return wait < left && clock.Elapsed < time;
        }
    }

    /// <summary>The nodes at which to aim a fault: the running ones, or all if none runs.</summary>
    internal IReadOnlyList<TestedNode> Targets() => _nodes.Where(node => node.IsRunning).ToArray() is [_, ..] running ? running : _nodes;

    internal TestedNode DrawTarget(Random random)
    {
        var targets = Targets();
        return targets[random.Next(targets.Count)];
    }
}
