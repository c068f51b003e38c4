using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Management.Problems;

/// <summary>Finds the problems of one local shard region or proxy. While all its shards run, it sends no message.</summary>
internal sealed class RegionWatch(ActorRefWithCell region)
{
    private const int MaxListedShards = 5;

    /// <summary>Longer than Akka's default shard-region-query-timeout, after which the region answers for its silent shards.</summary>
    private static readonly TimeSpan StatsTimeout = TimeSpan.FromSeconds(5);

    /// <summary>A shard that fails to start is absent for Akka's shard-failure-backoff, 10 s by default, and then tries again.</summary>
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromSeconds(15);

    private readonly string _path = region.Path.ToStringWithoutAddress();
    private readonly Onsets _unregistered = new();
    private readonly Onsets _buffering = new();
    private readonly HashSet<IActorRef> _started = [];
    private readonly Dictionary<string, (DateTimeOffset First, DateTimeOffset Last)> _silent = new(StringComparer.Ordinal);
    private RegionState _state = new(IsRegistered: true, new Dictionary<string, int>(StringComparer.Ordinal));

    public async Task<IEnumerable<Problem>> CheckAsync(DateTimeOffset now)
    {
        _state = RegionAccess.Read(region) ?? _state;
        await FindSilentShardsAsync(now);
        var buffering = Buffering(now);
        Problem?[] problems = [Unregistered(now) ?? buffering, NotStarting()];
        return problems.OfType<Problem>();
    }

    private static string IdOf(IActorRef shard) => Uri.UnescapeDataString(shard.Path.Name);

    private static string List(IReadOnlyCollection<string> shards)
    {
        var listed = string.Join(", ", shards.Order(StringComparer.Ordinal).Take(MaxListedShards));
        return shards.Count > MaxListedShards ? $"{listed} and {shards.Count - MaxListedShards} more" : listed;
    }

    /// <summary>A shard answers queries only after it has its lease and its remembered entities. One answer is enough.</summary>
    private async Task FindSilentShardsAsync(DateTimeOffset now)
    {
        var shards = region.Children.ToList();
        _started.IntersectWith(shards);
        var unproven = shards.FindAll(shard => !_started.Contains(shard));
        var answering = unproven.Count == 0 ? [] : await AnsweringShardsAsync();
        foreach (var shard in unproven)
        {
            var id = IdOf(shard);
            if (answering.Contains(id))
            {
                _started.Add(shard);
                _silent.Remove(id);
            }
            else
            {
                _silent[id] = (_silent.TryGetValue(id, out var earlier) ? earlier.First : now, now);
            }
        }

        foreach (var (id, silence) in _silent)
        {
            if (now - silence.Last > MaxAbsence)
                _silent.Remove(id);
        }
    }

    private async Task<HashSet<string>> AnsweringShardsAsync()
    {
        try
        {
            var stats = await region.Ask<ShardRegionStats>(GetShardRegionStats.Instance, StatsTimeout);
            return stats.Stats.Keys.ToHashSet(StringComparer.Ordinal);
        }
        catch (AskTimeoutException)
        {
            return [];
        }
    }

    private Problem? Unregistered(DateTimeOffset now)
    {
        if (_unregistered.Update(!_state.IsRegistered, now) is not { } since)
            return null;
        return new Problem(
            ProblemChecks.Region,
            _path,
            since,
            $"The region cannot register with its coordinator. Buffered messages: {_state.Buffered.Values.Sum()}.",
            "The coordinator runs on the oldest member with the region's role. Check that this member is reachable and starts the "
                + "region, and that the coordinator can read its state.");
    }

    private Problem? Buffering(DateTimeOffset now)
    {
        var shards = _buffering.Update(_state.Buffered.Keys, now);
        if (shards.Count == 0)
            return null;
        return new Problem(
            ProblemChecks.Buffering,
            _path,
            shards.Values.Min(),
            $"The region cannot deliver to shard {List(shards.Keys)}. Buffered messages: {shards.Keys.Sum(id => _state.Buffered[id])}.",
            "Check for an unreachable member, a shard that does not start, and entities that ignore their hand-off message.");
    }

    private Problem? NotStarting()
    {
        var shards = _silent.Where(shard => shard.Value.Last - shard.Value.First >= Onsets.Grace).ToDictionary(StringComparer.Ordinal);
        if (shards.Count == 0)
            return null;
        return new Problem(
            ProblemChecks.Shard,
            _path,
            shards.Values.Min(silence => silence.First),
            $"Shard {List(shards.Keys)} does not start.",
            "Check the store of its remembered entities, and its lease if it has one.");
    }
}
