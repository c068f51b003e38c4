using System.Globalization;
using System.Net.ServerSentEvents;
using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.NodeVerification.Workloads.Streams;

/// <summary>Follows the cluster's event stream and records the events and reported gaps.</summary>
internal sealed class EventWatcher
{
    private readonly Lock _lock = new();
    private readonly List<Told> _told = [];
    private readonly Dictionary<string, StreamPlace> _last = new(StringComparer.Ordinal);
    private readonly StreamWatcher _watcher;
    private readonly RunRecorder _run;
    private readonly Action _heard;
    private readonly string _name;

    /// <summary>Creates a watcher that calls <paramref name="heard"/> for each event.</summary>
    public EventWatcher(string name, IReadOnlyList<NodeProcess> nodes, RunRecorder run, Random random, Action heard)
    {
        (_name, _run, _heard) = (name, run, heard);
        _watcher = new StreamWatcher(nodes, "events", random, Take);
    }

    /// <summary>The events and gaps received so far.</summary>
    public WatchedStream Stream
    {
        get
        {
            lock (_lock)
                return new WatchedStream(_name, [.. _told]);
        }
    }

    /// <summary>Follows the stream until stopped.</summary>
    public Task FollowAsync(CancellationToken stop) => _watcher.FollowAsync(stop);

    /// <summary>Whether the watcher has reached all these positions.</summary>
    public bool HasCome(IEnumerable<StreamPlace> places)
    {
        lock (_lock)
            return places.All(place => _last.TryGetValue(place.Source, out var last) && last.Start == place.Start && !place.IsAfter(last));
    }

    /// <summary>The last event received from a node, or the default.</summary>
    public StreamPlace LastOf(string node)
    {
        lock (_lock)
            return _last.GetValueOrDefault(node);
    }

    private void Take(SseItem<string> item)
    {
        var body = JsonSerializer.Deserialize<JsonElement>(item.Data);
        lock (_lock)
        {
            if (string.Equals(item.EventType, "lost", StringComparison.Ordinal))
            {
                _told.AddRange(body.GetProperty("gaps").EnumerateArray().Select(gap => new ToldGap(_run.Now, End(gap, "after"), End(gap, "before"))));
                return;
            }

            var place = Place(body.GetProperty("id").GetString()!);
            _told.Add(new ToldEvent(_run.Now, place));
            _last[place.Source] = place;
        }

        _heard();
    }

    private static StreamPlace? End(JsonElement gap, string name) => gap.TryGetProperty(name, out var id) ? Place(id.GetString()!) : null;

    private static StreamPlace Place(string id) => id.Split('.') is [var node, var start, var number]
        ? new StreamPlace(node, long.Parse(start, CultureInfo.InvariantCulture), long.Parse(number, CultureInfo.InvariantCulture))
        : throw new FormatException($"'{id}' names no event");
}
