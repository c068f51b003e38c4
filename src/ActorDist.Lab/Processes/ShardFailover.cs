using System.Diagnostics;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Requests;

namespace ActorDist.Lab.Processes;

/// <summary>Reports where the request shards of a killed node restart. It only reads, so it does not cause the moves it reports.</summary>
internal sealed class ShardFailover(ClusterHome home, NodeProcess victim)
{
    /// <summary>Long enough for the production profile's split-brain resolver, which decides if there is no crash evidence.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private Dictionary<string, string> _before = [];
    private string? _uid;
    private string? _reasonToSkip;
    private string _waitingFor = "no node answered";

    /// <summary>Records the victim's shards. A cluster that does not answer never prevents the kill.</summary>
    public static async Task<ShardFailover> BeforeKillAsync(ClusterHome home, NodeProcess victim, CancellationToken cancellation)
    {
        var failover = new ShardFailover(home, victim);
        failover._reasonToSkip = await failover.RecordAsync(cancellation);
        return failover;
    }

    /// <summary>Waits for the moves and prints them, with the time since the <see cref="Stopwatch"/> timestamp of the kill.</summary>
    public async Task ReportAsync(long killedAt, CancellationToken cancellation)
    {
        if (_reasonToSkip is not null)
        {
            Console.WriteLine($"Not waiting for its shards: {_reasonToSkip}.");
            return;
        }

        Console.Error.WriteLine($"Waiting for its {_before.Count} shards to restart (--no-wait skips this) ...");
        IReadOnlyDictionary<string, string>? after = null;
        await Polling.UntilAsync(
            async token => home.Running is not [var witness, ..] || (after = await RecoveredAsync(witness.Client, token)) is not null,
            Timeout,
            Interval,
            cancellation);
        var seconds = Stopwatch.GetElapsedTime(killedAt).TotalSeconds;
        if (after is null)
        {
            Console.WriteLine($"Stopped waiting after {seconds:0} s: {_waitingFor}. Check with: pbm cluster-sharding region-stats -r request");
            return;
        }

        var moves = ShardHomes.Moves(_before, after);
        Console.WriteLine($"{moves.Count} shards moved in {seconds:0.0} s; {after.Count} are running.");
        foreach (var target in moves.GroupBy(move => move.To, StringComparer.Ordinal).OrderBy(target => target.Key, StringComparer.Ordinal))
            Console.WriteLine($"  {victim.Name} -> {target.Key}: {string.Join(", ", target.Select(move => move.ShardId))}");
    }

    /// <returns>The reason not to wait, or null.</returns>
    private async Task<string?> RecordAsync(CancellationToken cancellation)
    {
        if (victim.State != NodeState.Running)
            return "it was paused, so they could not be listed";
        try
        {
            var view = await victim.Client.MembersAsync(cancellation);
            var survivors = home.Running.Count(node => node != victim && view.Member(node.Name) is not null);
            if (survivors * 2 <= view.Members.Count)
                return $"only {survivors} of {view.Members.Count} members are left";

            // Listing the shards would wait seconds for that member, and delay the kill.
            if (survivors < view.Members.Count - 1 || view.Unreachable.Count > 0)
                return "another member is dead, paused or unreachable";
            _uid = view.Member(victim.Name)?.NodeUid;
            var region = (await victim.Client.ShardsAsync(cancellation)).Regions
                .FirstOrDefault(region => string.Equals(region.Name, victim.Name, StringComparison.Ordinal));
            if (region is null)
                return "its shard region did not answer";
            _before = region.Shards.ToDictionary(shard => shard.ShardId, _ => victim.Name, StringComparer.Ordinal);
            return _before.Count == 0 ? "it had none yet" : null;
        }
        catch (HttpRequestException e)
        {
            return $"they could not be listed ({e.Message})";
        }
    }

    /// <returns>The node of every shard, or null until all of the victim's shards run again.</returns>
    private async Task<IReadOnlyDictionary<string, string>?> RecoveredAsync(NodeClient witness, CancellationToken cancellation)
    {
        try
        {
            _waitingFor = $"{victim.Name} has not been removed from the cluster";
            if (string.Equals((await witness.MembersAsync(cancellation)).Member(victim.Name)?.NodeUid, _uid, StringComparison.Ordinal))
                return null;
            _waitingFor = "some of its shards have not restarted";
            return ShardHomes.Of(await witness.ShardsAsync(cancellation)) is { } homes && _before.Keys.All(homes.ContainsKey) ? homes : null;
        }
        catch (HttpRequestException e)
        {
            _waitingFor = e.Message;
            return null;
        }
    }
}
