using System.Diagnostics;
using System.Net.ServerSentEvents;
using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Timelines;

/// <summary>Feeds a <see cref="Timeline"/> from a local cluster. It follows a node of the majority, and fails over. Thread-safe.</summary>
internal sealed class TimelineWatch : IAsyncDisposable
{
    /// <summary>How long events are held back for sorting. It must exceed the 200 ms at which nodes collect each other's events.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(1);

    /// <summary>A node may die with events uncollected, so the shards are listed again after this long without an event.</summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(4);

    /// <summary>A listing asks every shard, so an idle cluster is listed only this often.</summary>
    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(60);

    private readonly Lock _gate = new();
    private readonly Timeline _timeline = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly DateTimeOffset _startedAt = DateTimeOffset.UtcNow;
    private readonly ClusterHome _home;
    private readonly TimeSpan _interval;
    private readonly string[] _avoided;
    private readonly AppFeed? _appFeed;
    private DateTimeOffset _lastFaultAt;
    private long _updatedAt;
    private volatile bool _isListedSinceEvent;
    private NodeProcess? _witness;
    private string _position = "";
    private Task _following = Task.CompletedTask;

    private TimelineWatch(ClusterHome home, TimeSpan interval, string[] avoided)
    {
        _home = home;
        _interval = interval;
        _avoided = avoided;
        _lastFaultAt = _startedAt.AddTicks(-1);
        _appFeed = home.Nodes.Any(node => node.Spec.AppPort is not null) ? new AppFeed(home.Folder) : null;
    }

    /// <summary>The steps from the start until a second ago, ordered by time.</summary>
    public IReadOnlyList<TimelineStep> Steps
    {
        get
        {
            lock (_gate)
            {
                Advance();
                return [.. _timeline.Steps];
            }
        }
    }

    /// <summary>The last known node of each request shard. Empty until every member has listed its shards.</summary>
    public IReadOnlyDictionary<string, string> Shards
    {
        get
        {
            lock (_gate)
                return _timeline.Shards.ToDictionary(StringComparer.Ordinal);
        }
    }

    /// <summary>Null while no member answers.</summary>
    public MembersView? Members { get; private set; }

    /// <summary>The nodes that run a shard coordinator, as far as they are known.</summary>
    public IReadOnlyList<string> Coordinators => _appFeed?.Coordinators ?? (Members?.OldestName is { } oldest ? [oldest] : []);

    /// <summary>Null for ActorDist nodes.</summary>
    public AppReading? Application => _appFeed?.Latest;

    /// <summary>Reads the present state, then follows the cluster until disposed, through nodes other than the avoided ones.</summary>
    public static async Task<TimelineWatch> StartAsync(
        ClusterHome home, TimeSpan interval, CancellationToken cancellation, params string[] avoided)
    {
        var watch = new TimelineWatch(home, interval, avoided);
        await watch.PollAsync(cancellation);
        watch._following = watch._appFeed is null ? watch.FollowAsync(watch._stop.Token) : watch.KeepPollingAsync(watch._stop.Token);
        return watch;
    }

    public void Add(TimelineStep step)
    {
        lock (_gate)
            _timeline.Add(step);
    }

    /// <summary>Adds a fault command. The followed node does not hear of those on the other side of a partition.</summary>
    public void Add(EventLine command)
    {
        lock (_gate)
            _timeline.Add(command);
    }

    /// <summary>Waits until <see cref="Steps"/> covers the present moment.</summary>
    public Task CatchUpAsync(CancellationToken cancellation) => _following.IsFaulted ? _following : Task.Delay(Lag, cancellation);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAny(_following);
        _stop.Dispose();
        if (_following.IsFaulted)
            await _following;
    }

    private async Task FollowAsync(CancellationToken stop)
    {
        while (true)
        {
            using var stay = CancellationTokenSource.CreateLinkedTokenSource(stop);
            var witness = _witness;
            var reading = witness is null ? Task.CompletedTask : ReadEventsAsync(witness, stay.Token);
            try
            {
                do
                {
                    await Task.Delay(_interval, stop);
                    await PollAsync(stop);
                }
                while (!reading.IsCompleted && _witness?.Spec.Http == witness?.Spec.Http);
            }
            finally
            {
                await stay.CancelAsync();
                await reading;
            }
        }
    }

    private async Task KeepPollingAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(_interval, stop);
            await PollAsync(stop);
        }
    }

    private async Task PollAsync(CancellationToken cancellation)
    {
        var view = _witness is { State: NodeState.Running } ? await Witness.MembersAsync(_witness, cancellation) : null;
        if (view is null || Witness.Reach(view) * 2 <= view.Members.Count)
        {
            var candidates = new ClusterHome(_home.Folder).Running.ExceptBy(_avoided, node => node.Name, StringComparer.Ordinal);
            (_witness, view) = await Witness.FindAsync(candidates, cancellation);
            _isListedSinceEvent = false;
        }

        Members = view;
        if (_appFeed is not null)
        {
            await PollApplicationAsync(_appFeed, view, cancellation);
            return;
        }

        var listAfter = _isListedSinceEvent ? IdleTime : QuietTime;
        if (_witness is not null && view is not null && (Shards.Count == 0 || Stopwatch.GetElapsedTime(_updatedAt) > listAfter))
            await ListAsync(_witness, view, cancellation);
        lock (_gate)
        {
            _timeline.Oldest = view?.OldestName;
            Advance();
        }
    }

    private async Task PollApplicationAsync(AppFeed feed, MembersView? view, CancellationToken cancellation)
    {
        var lines = await feed.PollAsync(view, cancellation);
        lock (_gate)
        {
            // The first poll reads the present state. All later changes come as events.
            var members = view?.Members.Where(each => each.IsUp).Select(each => each.Name) ?? [];
            if (_updatedAt == 0)
                _timeline.Know(members, Coordinator(), feed.Latest.Owners);
            _updatedAt = Stopwatch.GetTimestamp();
            foreach (var line in lines.Where(line => line.Time >= _startedAt))
                _timeline.Add(line);
            _timeline.Oldest = Coordinator();
            Advance();
        }

        string? Coordinator() => feed.Coordinators is [var first, ..] ? first : null;
    }

    private async Task ListAsync(NodeProcess witness, MembersView view, CancellationToken cancellation)
    {
        _updatedAt = Stopwatch.GetTimestamp();
        _isListedSinceEvent = true;

        // List the shards only if all members can answer, because the query would wait seconds for a silent one.
        var canList = view.Unreachable.Count == 0 && _home.Nodes.Except(_home.Running).All(node => view.Member(node.Name) is null);
        var homes = canList && await Witness.ShardsAsync(_home, witness, cancellation) is { } shards ? ShardHomes.Of(shards) : null;
        if (homes is null)
            _isListedSinceEvent = false;
        lock (_gate)
        {
            ReadFaults();
            _timeline.Know(view.Members.Where(each => each.IsUp).Select(each => each.Name), view.OldestName, homes?.ToArray() ?? []);
        }
    }

    private void Advance()
    {
        ReadFaults();
        _timeline.Advance(DateTimeOffset.UtcNow - Lag);
    }

    private void ReadFaults()
    {
        foreach (var fault in FaultLog.Read(_home).Where(fault => fault.At > _lastFaultAt))
        {
            _timeline.Add(fault);
            _lastFaultAt = fault.At;
        }
    }

    private async Task ReadEventsAsync(NodeProcess node, CancellationToken stay)
    {
        try
        {
            using var reply = await NodeHttp.OpenAsync(new Uri(node.Spec.Http, $"events?kinds={Timeline.EventKinds}"), _position, stay);
            await foreach (var item in SseParser.Create(await reply.Content.ReadAsStreamAsync(stay)).EnumerateAsync(stay))
            {
                _position = item.EventId ?? _position;
                var line = item.EventType is "message" ? JsonSerializer.Deserialize<EventLine>(item.Data, JsonSerializerOptions.Web) : null;
                if (line is not null && line.Time >= _startedAt)
                {
                    _updatedAt = Stopwatch.GetTimestamp();
                    _isListedSinceEvent = false;
                    lock (_gate)
                        _timeline.Add(line);
                }
            }
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
        {
            // The node died or was replaced. The next one resumes at the same position.
        }
    }
}
