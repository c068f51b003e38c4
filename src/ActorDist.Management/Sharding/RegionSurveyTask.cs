using System.Collections.Immutable;
using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorDist.Management.Sharding;

/// <summary>Runs the queries of a <see cref="RegionSurvey"/>, also from outside an actor.</summary>
/// <remarks>
/// Replies go to the temporary references of <c>Ask</c>. Akka.Remote caches every other recipient, up to 1,024 per thread, so an actor per
/// query would stay in memory after it stops, with its parents and their props.
/// </remarks>
internal static class RegionSurveyTask
{
    /// <summary>Queries every member's region of one type for its shards. Completes within <see cref="RegionSurvey.Patience"/>.</summary>
    public static async Task<RegionSurvey.Result> SurveyRegionsAsync(this ActorSystem system, string region)
    {
        using var deadline = new CancellationTokenSource(RegionSurvey.Patience);
        var members = Akka.Cluster.Cluster.Get(system).State.Members.OrderBy(member => member.Address, Member.AddressOrdering);
        var queries = members.Select(member => QueryAsync(system, member, region, deadline.Token));
        var replies = await Task.WhenAll(queries).ConfigureAwait(false);
        return new RegionSurvey.Result(
            [.. replies.Select(reply => reply.Answer).OfType<RegionSurvey.Answer>()],
            [.. replies.Where(reply => reply.IsSilent).Select(reply => reply.Member)],
            replies.FirstOrDefault(reply => reply.HasCoordinator)?.Member.Address);
    }

    private static async Task<Reply> QueryAsync(ActorSystem system, Member member, string region, CancellationToken deadline)
    {
        var path = LocalRegions.Of(system).PathAt(member.Address, region);
        var coordinatorQuery = FindAsync(system, $"{path}Coordinator/singleton", deadline);
        var reply = await QueryRegionAsync(system, member, path, deadline).ConfigureAwait(false);
        var coordinator = await coordinatorQuery.ConfigureAwait(false);
        return reply with { HasCoordinator = coordinator is not null };
    }

    private static async Task<Reply> QueryRegionAsync(ActorSystem system, Member member, string path, CancellationToken deadline)
    {
        var region = await FindAsync(system, path, deadline).ConfigureAwait(false);
        if (region is null)
        {
            // Either the member has no such region, or the query did not reach it.
            var guardian = await FindAsync(system, $"{member.Address}/system", deadline).ConfigureAwait(false);
            return new Reply(member, IsSilent: guardian is null);
        }

        var stats = await ReplyOrNullAsync<ShardRegionStats>(region, GetShardRegionStats.Instance, deadline).ConfigureAwait(false);
        if (stats is null)
            return new Reply(member, IsSilent: true);

        return new Reply(member, IsSilent: false, new RegionSurvey.Answer(member, stats.Stats.ToImmutableDictionary(), [.. stats.Failed]));
    }

    private static async Task<IActorRef?> FindAsync(ActorSystem system, string path, CancellationToken deadline)
    {
        var identity = await ReplyOrNullAsync<ActorIdentity>(system.ActorSelection(path), new Identify(path), deadline)
            .ConfigureAwait(false);
        return identity?.Subject;
    }

    private static async Task<T?> ReplyOrNullAsync<T>(ICanTell target, object query, CancellationToken deadline)
        where T : class
    {
        if (deadline.IsCancellationRequested)
            return null;

        try
        {
            return await target.Ask<T>(query, Timeout.InfiniteTimeSpan, deadline).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            return null;
        }
    }

    private sealed record Reply(Member Member, bool IsSilent, RegionSurvey.Answer? Answer = null, bool HasCoordinator = false);
}
