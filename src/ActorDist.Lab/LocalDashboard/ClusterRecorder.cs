using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorDist.Lab.Stage;
using ActorDist.Lab.Timelines;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Records a local cluster whether or not a page is open, so that a page can show and rewind earlier faults.</summary>
internal sealed class ClusterRecorder(string folder, TimelineWatch watch) : IDisposable
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private const int KeptFrames = 1000, KeptSeconds = 3600, SentSteps = 200, MaxMoveLagMs = 3000;
    private static readonly TimeSpan RecordInterval = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The latest answer of each node. Keyed by process, so that a restarted node does not inherit one.</summary>
    private readonly ConcurrentDictionary<ProcessIdentity, Answer> _answers = [];
    private volatile ImmutableList<ClusterFrame> _frames = [];
    private volatile ImmutableList<Second> _seconds = [];
    private volatile TrafficStatus? _traffic;

    public Scene Scene { get; } = new(new ClusterHome(folder), Environment.ProcessId);

    private static long Now => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    /// <summary>Runs until the cluster's folder is deleted. A node that answers slowly does not delay the frames.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        var polling = Task.CompletedTask;
        while (File.Exists(Scene.Home.SpecFile))
        {
            if (polling.IsCompleted)
            {
                await polling;
                RecordTraffic();
                polling = Task.WhenAll(PollAsync(cancellation), Task.Delay(PollInterval, cancellation));
            }

            Record();
            await Task.Delay(RecordInterval, cancellation);
        }
    }

    /// <summary>The frames and the seconds of traffic after two Unix times in milliseconds, with the current steps and audit.</summary>
    public object After(long frame, long second) => new
    {
        Frames = _frames.Where(each => each.At > frame),
        Seconds = _seconds.Where(each => each.At > second),
        Steps = watch.Steps.TakeLast(SentSteps)
            .Select(step => new { At = step.At.ToUnixTimeMilliseconds(), step.Kind, step.Node, step.Text, step.IsFault }),
        Traffic = _traffic is { } traffic ? new { traffic.State, traffic.Rate, traffic.Audit, traffic.Requests } : null,
        Now,
    };

    public Task PollAsync(CancellationToken cancellation)
    {
        var home = Scene.Home = new ClusterHome(folder);
        foreach (var ended in _answers.Keys.Where(process => !process.IsAlive))
            _answers.TryRemove(ended, out _);
        return Task.WhenAll(home.Running.Select(node => AskAsync(node, cancellation)));
    }

    /// <summary>Adds a frame if anything has changed.</summary>
    public void Record()
    {
        var nodes = Scene.Home.Nodes.Where(node => node.Identity is not null)
            .Select(node => (node.Name, node.State, Answer: node.Identity is { } process ? _answers.GetValueOrDefault(process) : null))
            .ToList();
        var views = nodes.Where(node => node is { State: NodeState.Running, Answer: not null })
            .ToDictionary(node => node.Name, node => node.Answer!.View, StringComparer.Ordinal);
        var states = nodes.ToDictionary(node => node.Name, node => StateOf(node.Name, node.State), StringComparer.Ordinal);
        var links = nodes.SelectMany(node => node.Answer?.Rules ?? []).DistinctBy(rule => (rule.From, rule.To))
            .ToDictionary(rule => $"{rule.From}>{rule.To}", rule => rule.Rule, StringComparer.Ordinal);
        Add(new ClusterFrame(Now, states, watch.Shards, watch.Members?.OldestName is { } oldest ? [oldest] : [], links));
        if (states.GetValueOrDefault(Scene.Preferred ?? "") is not "up")
            Scene.Preferred = states.FirstOrDefault(node => node.Value is "up").Key;

        string StateOf(string name, NodeState process) => process switch
        {
            NodeState.Running => ClusterFrame.StateOf(name, views),
            NodeState.Paused => "paused",
            _ => FaultLog.Read(Scene.Home).LastOrDefault(fault => fault.Nodes.Contains(name, StringComparer.Ordinal))?.Action
                is "stop" ? "stopped" : "dead",
        };
    }

    public void Dispose() => Scene.Dispose();

    private static bool AgreeThatAllAreUp(MembersView one, MembersView? other) =>
        one.Unreachable.Count == 0 && other is { Unreachable.Count: 0, Members.Count: > 0 } && one.Members.Count == other.Members.Count
        && one.Members.All(member => member.IsUp && other.Member(member.Name) is { IsUp: true });

    private void Add(ClusterFrame frame)
    {
        if (_frames is [.., var last])
        {
            if (frame.ShowsSameAs(last))
                return;
            foreach (var step in UnloggedFaults.Between(last, frame, FaultLog.Read(Scene.Home)))
                watch.Add(step);

            // Backdate the move to when it happened, because the watch reports it about a second late.
            var movedAt = watch.Steps.LastOrDefault(step => step.Moves.Count > 0)?.At.ToUnixTimeMilliseconds() ?? 0;
            var isMove = frame.At - movedAt < MaxMoveLagMs && frame.ShowsSameAs(last with { Owners = frame.Owners });
            frame = frame with { At = Math.Max(last.At + 1, isMove ? movedAt : frame.At) };
        }

        _frames = [.. _frames.TakeLast(KeptFrames - 1), frame];
    }

    private async Task AskAsync(NodeProcess node, CancellationToken cancellation)
    {
        if (node.Identity is not { } process)
            return;
        try
        {
            // Gossip shows every change to the watch, so the other nodes need not be asked while all is well.
            var view = _answers.GetValueOrDefault(process)?.View is { } last && AgreeThatAllAreUp(last, watch.Members)
                ? last
                : await NodeHttp.GetAsync<MembersView>(new Uri(node.Spec.Http, "cluster/members"), ReadTimeout, cancellation);
            var at = new Uri(node.Spec.Http, "v1/faults/node");
            var faults = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, ReadTimeout, cancellation);
            // Keep the last answer of a node that has left the cluster. Its empty member list would make it look as if it were starting.
            if (view.Member(node.Name) is not null || !_answers.ContainsKey(process))
                _answers[process] = new Answer(view, faults.Status == 403 ? [] : faults.Read<NodeFaults>(at).Rules);
        }
        catch (HttpRequestException)
        {
            // The node is starting, busy or ending. If it stays silent, its process state or its peers' views show that.
        }
    }

    private void RecordTraffic()
    {
        var last = _seconds.IsEmpty ? _frames[0].At : _seconds[^1].At;
        // Ignore a finished traffic run from before this server started, because it says nothing about these nodes.
        if (TrafficFiles.Read(Scene.Home) is not { } traffic
            || (_traffic is null && traffic.State is "ended" && traffic.StartedAt.ToUnixTimeMilliseconds() < last))
        {
            return;
        }

        var seconds = _seconds.AddRange(traffic.Samples.Where(sample => sample.At.ToUnixTimeMilliseconds() > last).Select(sample => new Second(
            sample.At.ToUnixTimeMilliseconds(), sample.Acknowledged, sample.Waiting, sample.MedianMs, sample.MaxMs, traffic.Audit)));
        _seconds = seconds.RemoveRange(0, Math.Max(0, seconds.Count - KeptSeconds));
        _traffic = traffic;
    }

    private sealed record Answer(MembersView View, IReadOnlyList<LinkRule> Rules);

    private sealed record NodeFaults(IReadOnlyList<LinkRule> Rules);

    private sealed record LinkRule(string From, string To, string Rule);

    private sealed record Second(long At, int Acknowledged, int Waiting, double? MedianMs, double? MaxMs, TrafficAudit Audit);
}
