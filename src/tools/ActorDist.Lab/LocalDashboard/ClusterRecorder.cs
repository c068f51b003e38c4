using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorDist.Client;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Lab.Traffic;
using ActorDist.Lab.Web;
using ActorDist.Management.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Records a local cluster whether or not a page is open, so that a page can show and rewind earlier faults.</summary>
internal sealed class ClusterRecorder(string folder, TimelineWatch watch) : IDisposable
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private const string EventKinds = $"{RequestLog.EventKinds},{FaultCommands.EventKind},{ReplicaSetLog.EventKind}";
    private const int KeptFrames = 1000, KeptSeconds = 3600, SentSteps = 200, MaxMoveLagMs = 3000;
    private static readonly TimeSpan RecordInterval = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan GroupInterval = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The latest answer of each node. Keyed by process, so that a restarted node does not inherit one.</summary>
    private readonly ConcurrentDictionary<ProcessIdentity, Answer> _answers = [];
    private readonly ConcurrentDictionary<ProcessIdentity, EventPosition> _positions = [];
    private readonly TroubleLog _troubles = new();
    private readonly CrashWatch _crashes = new();
    private volatile ImmutableList<ClusterFrame> _frames = [];
    private volatile ImmutableList<Second> _seconds = [];
    private volatile TrafficStatus? _traffic;
    private volatile int _shardCount;

    public Scene Scene { get; } = new(new ClusterHome(folder), Environment.ProcessId);

    /// <summary>Whether the nodes run a user's application.</summary>
    public bool IsApp => Scene.Home.Nodes.Any(node => node.Spec.AppPort is not null);

    public RequestLog Requests { get; } = new();

    public GroupWatch Groups { get; } = new();

    public ReplicaSetLog Replicas { get; } = new();

    public StoryPresses Presses { get; } = new();

    /// <summary>The cluster as the page draws it now.</summary>
    public ClusterFrame Frame => _frames[^1];

    /// <summary>For each request that was a retry with a new ID, the ID of the first one. The cluster cannot know that.</summary>
    public ConcurrentDictionary<string, string> Originals { get; } = new(StringComparer.Ordinal);

    /// <summary>The group that is drawn until there is a single request.</summary>
    public string FirstGroup { get; init; } = "web";

    /// <summary>The group that is drawn.</summary>
    public string Group => Requests.Attempts.LastOrDefault(attempt => !attempt.IsCutShort)?.Group ?? FirstGroup;

    /// <summary>The running nodes that most others reach.</summary>
    public IReadOnlyList<NodeProcess> UpNodes => [.. Scene.Running.Where(node => Frame.States.GetValueOrDefault(node.Name) is "up")];

    /// <summary>The number of request shards, or 0 until a node has reported it.</summary>
    public int ShardCount => _shardCount;

    private static long Now => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    /// <summary>Runs until the cluster's folder is deleted. A node that answers slowly does not delay the frames.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        var polling = Task.CompletedTask;
        var reading = Task.CompletedTask;
        while (File.Exists(Scene.Home.SpecFile))
        {
            if (polling.IsCompleted)
            {
                await polling;
                RecordTraffic();
                polling = Task.WhenAll(PollAsync(cancellation), Task.Delay(PollInterval, cancellation));
            }

            if (reading.IsCompleted)
            {
                await reading;
                reading = Task.WhenAll(PollGroupAsync(cancellation), Task.Delay(GroupInterval, cancellation));
            }

            Record();
            await Task.Delay(RecordInterval, cancellation);
        }
    }

    /// <summary>The frames, traffic and servers after three Unix times in milliseconds, with all steps, requests and the audit.</summary>
    /// <remarks>Only a live page gets <paramref name="code"/> and <paramref name="rebuild"/>, which have local paths.</remarks>
    public object After(long frame, long second, long group, object? code = null, RebuildState? rebuild = null) => new
    {
        Frames = _frames.Where(each => each.At > frame),
        Seconds = _seconds.Where(each => each.At > second),
        Groups = Groups.Frames.Where(each => each.At > group),
        Steps = watch.Steps.Concat(Requests.Steps).Concat(Groups.Steps).OrderBy(step => step.At).TakeLast(SentSteps)
            .Select(step => new
            {
                At = step.At.ToUnixTimeMilliseconds(),
                step.Kind,
                step.Node,
                step.By,
                step.Text,
                step.IsFault,
                step.Mechanism,
                step.Moves,
            }),
        ReplicaSets = Replicas.Sets,
        Press = Presses.Latest,
        Attempts = Requests.Attempts.Select(attempt => new
        {
            At = attempt.At.ToUnixTimeMilliseconds(),
            EndedAt = attempt.EndedAt?.ToUnixTimeMilliseconds(),
            attempt.Id,
            attempt.Group,
            attempt.Change,
            attempt.Via,
            attempt.RanOn,
            attempt.BypassedOwner,
            attempt.Rejection,
            attempt.Outcome,
            Shard = attempt.IsCutShort ? null : ShardOf(attempt.Id),
            Original = Originals.GetValueOrDefault(attempt.Id),
        }),
        Traffic = _traffic is { } traffic
            ? new { traffic.State, traffic.StartedAt, traffic.Rate, traffic.Audit, traffic.Requests, traffic.Answers }
            : null,
        Troubles = _troubles.All,
        Code = code,
        Rebuild = rebuild,
        Now,
    };

    public Task PollAsync(CancellationToken cancellation)
    {
        var home = Scene.Home = new ClusterHome(folder);
        foreach (var ended in _answers.Keys.Where(process => !process.IsAlive))
            _answers.TryRemove(ended, out _);
        foreach (var (ended, position) in _positions.Where(each => !each.Key.IsAlive))
        {
            _positions.TryRemove(ended, out _);
            Requests.EndAttemptsOf(position.Process, DateTimeOffset.UtcNow);
        }

        Requests.EndOverdueAttempts(DateTimeOffset.UtcNow);
        return Task.WhenAll(home.Running.Select(node => AskAsync(node, cancellation)));
    }

    public Task PollGroupAsync(CancellationToken cancellation)
    {
        if (IsApp)
            return Task.CompletedTask;
        return Groups.PollAsync(Scene, Group, Requests.Attempts is [.., var latest] ? latest : null, cancellation);
    }

    /// <summary>The node on which the page draws a request's shard, if it is known.</summary>
    public string? OwnerOf(string id) => Frame.Owners.GetValueOrDefault(ShardOf(id) ?? "");

    /// <summary>Adds a frame if anything has changed.</summary>
    public void Record()
    {
        var nodes = Scene.Home.Nodes.Where(node => node.Identity is not null)
            .Select(node => (node.Name, node.State, Answer: node.Identity is { } process ? _answers.GetValueOrDefault(process) : null))
            .ToList();
        var views = nodes.Where(node => node is { State: NodeState.Running, Answer: not null })
            .ToDictionary(node => node.Name, node => node.Answer!.View, StringComparer.Ordinal);
        var states = nodes.ToDictionary(node => node.Name, node => StateOf(node.Name, node.State, node.Answer), StringComparer.Ordinal);
        var links = nodes.SelectMany(node => node.Answer?.Rules ?? []).DistinctBy(rule => (rule.From, rule.To))
            .ToDictionary(rule => $"{rule.From}>{rule.To}", rule => rule.Rule, StringComparer.Ordinal);
        var frame = new ClusterFrame(Now, states, watch.Shards, watch.Coordinators, links);
        if (watch.Application is { } reading)
            RecordApplication(frame, reading);
        else
            Add(frame);
        if (states.GetValueOrDefault(Scene.Preferred ?? "") is not "up")
            Scene.Preferred = states.FirstOrDefault(node => node.Value is "up").Key;

        string StateOf(string name, NodeState process, Answer? answer) => process switch
        {
            NodeState.Running when answer?.Lifecycle is "awaiting-majority" or "awaiting-links" => answer.Lifecycle,
            NodeState.Running when answer?.Lifecycle is AgentSettings.NonMemberState => "up",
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

    private string? ShardOf(string id) => _shardCount > 0 ? $"{RequestShard.Of(id, _shardCount)}" : null;

    private void RecordApplication(ClusterFrame frame, AppReading reading)
    {
        var home = Scene.Home;
        var now = DateTimeOffset.UtcNow;
        var reports = reading.Reports.Where(heard => heard.Process.IsAlive).ToList();
        var checkedNow = reports.Where(heard => heard.IsFreshAt(now) && heard.Report.Problems is not null).Select(heard => heard.Process);
        frame = frame with
        {
            Owners = reading.Owners,
            GoneShards = [.. reading.Shards.Where(shard => shard.Value.IsGone).Select(shard => shard.Key).Order(StringComparer.Ordinal)],
            Silent =
            [
                .. home.Alive.Where(node => node.IsMember && !checkedNow.Any(process => process == node.Identity))
                    .Select(node => node.Name),
            ],
        };
        var crashes = _crashes.Update(home, _frames is [.., var before] ? before : null, frame);
        var problems = reports.SelectMany(heard => Trouble.OfNode(heard.Report.Node, heard.Report.Problems ?? []));
        _troubles.Observe(frame.At, Trouble.OfTraffic(_traffic).Concat(crashes).Concat(problems));
        Add(frame);
    }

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
            var isMove = !IsApp && frame.At - movedAt < MaxMoveLagMs && frame.ShowsSameAs(last with { Owners = frame.Owners });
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
            var lastEvent = await ReadEventsAsync(node, process, cancellation);
            if (_shardCount == 0 && !IsApp)
            {
                var overview = await NodeHttp.GetAsync<Overview>(new Uri(node.Spec.Http, "cluster/overview"), ReadTimeout, cancellation);
                _shardCount = overview.ShardCounts.GetValueOrDefault("request");
            }

            // Gossip shows every change to the watch, so the other nodes need not be asked while all is well.
            var view = _answers.GetValueOrDefault(process)?.View is { } last && AgreeThatAllAreUp(last, watch.Members)
                ? last
                : await NodeHttp.GetAsync<MembersView>(new Uri(node.Spec.Http, "cluster/members"), ReadTimeout, cancellation);

            // A node records an event when it gets a rule.
            var isStillHealthy = !IsApp && _answers.GetValueOrDefault(process) is { Rules: [] } known && known.LastEvent == lastEvent;
            var rules = isStillHealthy ? [] : await ReadRulesAsync(node, cancellation);
            var lifecycle = view.Member(node.Name) is null ? await node.Client.StateAsync(cancellation) : "member";
            var answer = new Answer(view, rules, lifecycle, lastEvent);

            // Keep the last view of a node that is ending. Its empty member list would make it look as if it were starting.
            if (lifecycle is null or "leaving" or "stopping" && _answers.TryGetValue(process, out var earlier))
                answer = earlier with { Rules = rules };
            _answers[process] = answer;
        }
        catch (HttpRequestException)
        {
            // The node is starting, busy or ending. If it stays silent, its process state or its peers' views show that.
        }
    }

    private static async Task<IReadOnlyList<LinkRule>> ReadRulesAsync(NodeProcess node, CancellationToken cancellation)
    {
        var at = new Uri(node.Spec.Http, "v1/faults/node");
        var faults = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, ReadTimeout, cancellation);
        return faults.Status == 403 ? [] : faults.Read<NodeFaults>(at).Rules;
    }

    /// <summary>Each node is asked for its own events, because a partition would hold back those of the other side.</summary>
    /// <returns>The number of the node's last event.</returns>
    private async Task<long> ReadEventsAsync(NodeProcess node, ProcessIdentity process, CancellationToken cancellation)
    {
        var known = _positions.GetValueOrDefault(process) ?? new EventPosition(0, "");
        var at = new Uri(node.Spec.Http, $"cluster/local-events?kinds={EventKinds}&after={known.Last}");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, ReadTimeout, cancellation);
        var (last, events) = reply.Read<LocalEvents>(at);
        _positions[process] = new EventPosition(last, events is [var any, ..] ? any.Process! : known.Process);
        foreach (var line in events)
        {
            if (line.Kind is FaultCommands.EventKind)
                watch.Add(line);
            else if (line.Kind is ReplicaSetLog.EventKind)
                Replicas.Add(line);
            else
                Requests.Add(line);
        }

        return last;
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
            sample.At.ToUnixTimeMilliseconds(), sample.Acknowledged, sample.Waiting, sample.Queued, sample.MedianMs, sample.MaxMs,
            traffic.Audit, sample.Failed, sample.Wrong, traffic.Answers)));
        _seconds = seconds.RemoveRange(0, Math.Max(0, seconds.Count - KeptSeconds));
        _traffic = traffic;
    }

    private sealed record Answer(MembersView View, IReadOnlyList<LinkRule> Rules, string? Lifecycle, long LastEvent);

    private sealed record EventPosition(long Last, string Process);

    private sealed record LocalEvents(long Last, IReadOnlyList<EventLine> Events);

    private sealed record Overview(IReadOnlyDictionary<string, int> ShardCounts);

    private sealed record NodeFaults(IReadOnlyList<LinkRule> Rules);

    private sealed record LinkRule(string From, string To, string Rule);

    private sealed record Second(
        long At, int Acknowledged, int Waiting, int Queued, double? MedianMs, double? MaxMs, TrafficAudit Audit, int? Failed, int? Wrong,
        AppAnswers? Answers);
}
