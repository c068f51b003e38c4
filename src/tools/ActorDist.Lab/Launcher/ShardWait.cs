using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Waits until the request shards have left some nodes, or have been rebalanced onto a new one. It only reads.</summary>
/// <remarks>Create it before the change.</remarks>
internal sealed class ShardWait(ClusterHome home, string action, NodeProcess[] nodes, TimelineWatch watch)
{
    /// <summary>
    /// The longest wait. It covers the production profile's split-brain resolver, which decides if there is no crash evidence.
    /// </summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>The same for an application. With Akka's defaults, the resolver alone takes 20 s.</summary>
    private static readonly TimeSpan AppTimeout = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyDictionary<string, string> _before = watch.Shards;
    private readonly bool _isApp = home.Spec.App is not null;
    private readonly MembersView? _members = watch.Members;
    private IReadOnlyDictionary<string, string> _after = watch.Shards;

    /// <summary>Returns the lines that list the moves, or that say why they are not known.</summary>
    public async Task<IReadOnlyList<string>> DescribeAsync(DateTimeOffset changedAt, CancellationToken cancellation)
    {
        string? problem = null;
        var timeout = _isApp ? AppTimeout : Timeout;
        await Polling.UntilAsync(
            async token => ReasonToSkip() is not null || (problem = await ProblemAsync(token)) is null, timeout, Interval, cancellation);
        var seconds = (DateTimeOffset.UtcNow - changedAt).TotalSeconds;
        if (ReasonToSkip() is { } reason)
            return [$"Not waiting for the shards: {reason}."];
        if (problem is not null)
            return [Installation.Current.Hint($"Stopped waiting after {seconds:0} s: {problem}. Check with: cluster.sh status")];

        var moves = ShardHomes.Moves(_before, _after);
        if (_isApp)
        {
            var waiting = _before.Keys.Count(shard => !_after.ContainsKey(shard));
            return waiting == 0 ? [] : [$"{waiting} shards have no node yet. Akka starts each one at its next message."];
        }

        return
        [
            $"{moves.Count} shards moved in {seconds:0.0} s; {_after.Count} are running.",
            .. moves.GroupBy(move => $"{move.From} -> {move.To}", move => move.ShardId, StringComparer.Ordinal)
                .Select(route => $"  {route.Key}: {string.Join(", ", route)}").Order(StringComparer.Ordinal),
            .. _after.Count > _before.Count ? [$"  {_after.Count - _before.Count} more had no node just before."] : Array.Empty<string>(),
        ];
    }

    private string? ReasonToSkip()
    {
        if (_members is null)
            return "no other member answered";
        var (left, all) = (home.Running.Count(node => _members.Member(node.Name) is not null), _members.Members.Count);
        return action is "kill" or "pause" && left * 2 <= all ? $"only {left} of {all} members are left"
            : action is "pause" && nodes[0].State == NodeState.Running && watch.Members?.Member(nodes[0].Name) is not null ? "it resumed"
            : _before.Count == 0 && !_isApp ? "they could not be listed before the change"
            : null;
    }

    private async Task<string?> ProblemAsync(CancellationToken cancellation)
    {
        var witness = home.Running.Except(nodes).FirstOrDefault(node => _members!.Member(node.Name) is not null);
        if (witness is null || await Witness.MembersAsync(witness, cancellation) is not { } view)
            return "no member answers";
        var old = nodes.Where(node => view.Member(node.Name) is { } member
            && string.Equals(member.NodeUid, _members!.Member(node.Name)?.NodeUid, StringComparison.Ordinal));
        if (old.FirstOrDefault() is { } present)
            return $"{present.Name} has not been removed from the cluster";
        if (await Witness.ShardsAsync(home, witness, cancellation) is not { } shards || ShardHomes.Of(shards) is not { } homes)
            return "not every node lists its shards";
        _after = homes;

        // An application's shards start only on demand, and its rebalancing may be slow or off.
        if (_isApp)
            return null;

        // The shards count as balanced once no two regions differ by more than one, which is when Akka stops rebalancing.
        var counts = shards.Regions.Select(region => region.Shards.Count).ToList();
        var hasRegion = shards.Regions.Any(region => string.Equals(region.Name, nodes[0].Name, StringComparison.Ordinal));
        return !_before.Keys.All(homes.ContainsKey) ? "some shards have not restarted"
            : action is "start" && (!hasRegion || counts.Max() - counts.Min() > 1) ? "the shards are not balanced yet"
            : null;
    }
}
