using System.Collections.Immutable;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Web;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Records the servers of one group at a time. They come from the cloud. A node supplies only its key and errors.</summary>
internal sealed class GroupWatch
{
    private const int KeptFrames = 300, KeptEntries = 2000, ShownDeleted = 50;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan NameLifetime = TimeSpan.FromSeconds(5);

    /// <summary>Changes that are closer together than this share a step.</summary>
    private static readonly TimeSpan StepGap = TimeSpan.FromSeconds(1);

    private readonly DateTimeOffset _startedAt = DateTimeOffset.UtcNow;

    /// <summary>How far the ledger of each group has been read.</summary>
    private readonly Dictionary<string, long> _positions = new(StringComparer.Ordinal);

    /// <summary>Whether a group's servers get processes. Those of generated load do not, even in a cloud with real servers.</summary>
    private readonly Dictionary<string, bool> _hasProcesses = new(StringComparer.Ordinal);

    private volatile ImmutableList<GroupFrame> _frames = [];
    private volatile ImmutableList<(string Group, LedgerEntry Entry)> _entries = [];
    private Lookup? _lookup;

    public IReadOnlyList<GroupFrame> Frames => _frames;

    /// <summary>The creations and deletions in the cloud's ledger.</summary>
    public IEnumerable<TimelineStep> Steps
    {
        get
        {
            List<(string Group, List<LedgerEntry> Entries)> runs = [];
            foreach (var (group, entry) in _entries)
            {
                var last = runs.Count > 0 ? runs[^1].Entries[^1] : null;
                if (last is null || (last.Group, last.Action) != (entry.Group, entry.Action) || entry.At - last.At > StepGap)
                    runs.Add((group, []));
                runs[^1].Entries.Add(entry);
            }

            return runs.Select(run => StepOf(run.Group, run.Entries));
        }
    }

    /// <summary>Adds a frame if anything has changed. Calls must not overlap.</summary>
    /// <param name="scene">The cluster.</param>
    /// <param name="name">The group to read.</param>
    /// <param name="latest">The latest request, which may have created the group.</param>
    /// <param name="cancellation">Ends the reads.</param>
    public async Task PollAsync(Scene scene, string name, RequestAttempt? latest, CancellationToken cancellation)
    {
        var frame = new GroupFrame(0, name, scene.Home.Cloud?.Spec.Servers is not null, [], [], Problem: null);
        if (scene.Home.Cloud is not { } cloud)
        {
            Add(frame with { Problem = "Only the servers of the local cloud can be drawn." });
            return;
        }

        var group = await LookUpAsync(scene.Running, name, latest, cancellation);
        if (group?.State.Errors is [var error, ..])
            frame = frame with { Problem = error.Message };
        try
        {
            Add(group is null ? frame : await ReadAsync(cloud, group.Key, frame, cancellation));
        }
        catch (HttpRequestException)
        {
            var known = _frames.LastOrDefault(earlier => string.Equals(earlier.Name, name, StringComparison.Ordinal)) ?? frame;
            Add(known with { Problem = "The cloud does not answer, so this may be out of date." });
        }
    }

    private static TimelineStep StepOf(string group, List<LedgerEntry> entries)
    {
        var count = $"{entries.Count} server{(entries.Count == 1 ? "" : "s")}";
        return new TimelineStep(entries[^1].At, "cloud", "", By: "", $"{entries[0].Action} {count} of {group}", []);
    }

    /// <summary>The group as a node last reported it. Null if there is no such group.</summary>
    private async Task<SeenGroup?> LookUpAsync(
        IReadOnlyList<NodeProcess> nodes, string name, RequestAttempt? latest, CancellationToken cancellation)
    {
        var known = string.Equals(_lookup?.Name, name, StringComparison.Ordinal) ? _lookup : null;
        var isFresh = known is not null && known.Cause == latest && Stopwatch.GetElapsedTime(known.At) < NameLifetime;
        if (isFresh || nodes.Count == 0)
            return known?.Group;

        SeenGroup? group;
        try
        {
            group = await GroupNames.FindAsync(nodes[0].Client, name, cancellation);
        }
        catch (HttpRequestException)
        {
            // The cloud can still be read while the nodes have no majority.
            group = known?.Group;
        }

        _lookup = new Lookup(name, latest, Stopwatch.GetTimestamp(), group);
        return group;
    }

    /// <summary>Uses the routes that injected cloud faults do not affect, so that watching does not use up a fault.</summary>
    private async Task<GroupFrame> ReadAsync(CloudProcess cloud, string key, GroupFrame frame, CancellationToken cancellation)
    {
        var query = $"group={Uri.EscapeDataString(key)}";
        var listed = await GetAsync<ServerPage>($"v1/operator/group-servers?{query}");
        var news = (await GetAsync<LedgerPage>($"v1/ledger?{query}&after={_positions.GetValueOrDefault(key)}")).Entries;
        if (news.Count > 0)
        {
            _positions[key] = news[^1].Seq;

            // The ledger outlives a restart of the cluster, and the changes of earlier runs are not part of this story.
            var changes = news.Where(entry => entry.At >= _startedAt && entry.Action is "created" or "deleted")
                .Select(entry => (frame.Name, entry));
            _entries = [.. _entries.Concat(changes).TakeLast(KeptEntries)];
        }

        var deleted = _entries.Select(each => each.Entry)
            .Where(entry => entry.Action is "deleted" && string.Equals(entry.Group, key, StringComparison.Ordinal))
            .TakeLast(ShownDeleted).Select(entry => new DeletedServer(entry.Server, entry.At.ToUnixTimeMilliseconds())).ToList();
        var living = listed.Servers.Where(server => server.Status is not "DELETED")
            .ExceptBy(deleted.Select(server => server.Id), server => server.Id, StringComparer.Ordinal);
        var drawn = living.Select(DrawnServer.Of).ToList();
        if (frame.HasRealServers && drawn.Count > 0 && !_hasProcesses.GetValueOrDefault(key))
        {
            var real = await GetAsync<ServerPage>("v1/operator/real-servers");
            _hasProcesses[key] = real.Servers.Any(server => string.Equals(server.Group, key, StringComparison.Ordinal));
        }

        var hasRealServers = _hasProcesses.GetValueOrDefault(key, frame.HasRealServers);
        return frame with { Servers = drawn, Deleted = deleted, HasRealServers = hasRealServers };

        Task<T> GetAsync<T>(string route) => NodeHttp.GetAsync<T>(new Uri(cloud.Spec.Http, route), Timeout, cancellation);
    }

    private void Add(GroupFrame frame)
    {
        var last = _frames.LastOrDefault();
        var isSame = last is not null && (last.Name, last.Problem) == (frame.Name, frame.Problem)
            && last.Servers.SequenceEqual(frame.Servers) && last.Deleted.SequenceEqual(frame.Deleted);
        if (isSame)
            return;
        var at = Math.Max(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), (last?.At ?? 0) + 1);
        _frames = [.. _frames.TakeLast(KeptFrames - 1), frame with { At = at }];
    }

    private sealed record Lookup(string Name, RequestAttempt? Cause, long At, SeenGroup? Group);
}

/// <summary>A group's servers at one moment, as <c>fleet.js</c> reads them. Times are Unix milliseconds.</summary>
internal sealed record GroupFrame(
    long At, string Name, bool HasRealServers, IReadOnlyList<DrawnServer> Servers, IReadOnlyList<DeletedServer> Deleted, string? Problem);

internal sealed record DrawnServer(string Id, string Status, int? Pid)
{
    public static DrawnServer Of(CloudServer server)
    {
        var isDraining = server.Status is "ACTIVE" && server.Nodes.Any(node => node.Condition is "DRAINING");
        return new DrawnServer(server.Id, isDraining ? "DRAINING" : server.Status, server.Pid);
    }
}

internal sealed record DeletedServer(string Id, long At);
