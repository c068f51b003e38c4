using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Launcher;

/// <summary>Logs a kill, stop, start or pause, and prints its timeline until the shards have moved.</summary>
internal sealed class ChangeReport(ClusterHome home, string action, IReadOnlyList<OwnedProcess> targets, bool isShown) : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly NodeProcess[] _nodes = [.. targets.OfType<NodeProcess>()];
    private readonly HashSet<TimelineStep> _printed = [];
    private TimelineWatch? _watch;
    private ShardWait? _shards;
    private DateTimeOffset _beganAt;

    /// <summary>Call just before the change. A cluster that does not answer never prevents it.</summary>
    public async Task BeginAsync(CancellationToken cancellation)
    {
        if (isShown)
        {
            _watch = await TimelineWatch.StartAsync(home, Interval, cancellation, [.. _nodes.Select(node => node.Name)]);
            var members = Array.FindAll(_nodes, node => node.IsMember);
            _shards = members.Length == 0 ? null : new ShardWait(home, action, members, _watch);
        }

        _beganAt = FaultLog.Append(home, action, [.. targets.Select(target => target.Name)]).At;
    }

    /// <summary>Call after the change. Returns the health after it, or null if no report was wanted.</summary>
    public async Task<ClusterHealth?> ShowAsync(CancellationToken cancellation)
    {
        if (_watch is null)
            return null;
        var settling = SettleAsync(_watch, cancellation);
        while (!settling.IsCompleted)
        {
            await Task.WhenAny(settling, Task.Delay(Interval, CancellationToken.None));
            Print(_watch.Steps);
        }

        var (moves, health) = await settling;
        Print(_watch.Steps);
        foreach (var line in moves)
            Console.WriteLine(line);
        return health;
    }

    public ValueTask DisposeAsync() => _watch?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task<(IReadOnlyList<string> Moves, ClusterHealth Health)> SettleAsync(TimelineWatch watch, CancellationToken cancellation)
    {
        if (action is "pause" && _nodes is [var silent])
            await PhiRise.FollowAsync(home, silent, watch.Add, cancellation);
        var moves = _shards is null ? [] : await _shards.DescribeAsync(_beganAt, cancellation);
        var health = await ClusterHealth.SettledAsync(home, cancellation);
        await watch.CatchUpAsync(cancellation);
        return (moves, health);
    }

    /// <summary>Omits the coordinator's record of the moves, because <see cref="ShardWait"/> lists where the shards really run.</summary>
    private void Print(IEnumerable<TimelineStep> steps)
    {
        foreach (var step in steps.Where(step => step.At >= _beganAt && step.Moves.Count == 0 && _printed.Add(step)))
            Console.WriteLine($"{(step.At - _beganAt).TotalSeconds,6:0.00} s  {step.Kind,-12} {step.Text}");
    }
}
