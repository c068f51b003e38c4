using System.Collections.Immutable;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Management.Sharding;

/// <summary>
/// Queries each member's shard region separately, sends one <see cref="Result"/> to its parent and stops. Akka's cluster-wide query returns
/// nothing if one region is slow. This one returns the other replies and names the slow region.
/// </summary>
internal sealed class RegionSurvey : ReceiveActor, IWithTimers
{
    /// <summary>
    /// The timeout per node. It exceeds <c>shard-region-query-timeout</c> (3 s), so that a region can report a slow shard.
    /// </summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);

    private readonly string _region;

    /// <summary>Use <see cref="Props"/> to create this actor.</summary>
    public RegionSurvey(string region)
    {
        _region = region;
        Receive<Result>(result =>
        {
            Context.Parent.Tell(result);
            Context.Stop(Self);
        });
        Receive<Status.Failure>(failure =>
        {
            Context.GetLogger().Error(failure.Cause, "The regions of type {0} could not be queried", region);
            Context.Parent.Tell(new Result([], [.. Akka.Cluster.Cluster.Get(Context.System).State.Members], Coordinator: null));
            Context.Stop(Self);
        });
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    /// <param name="region">The region type.</param>
    public static Props Props(string region) => Akka.Actor.Props.Create(() => new RegionSurvey(region)).WithDeploy(Deploy.Local);

    /// <inheritdoc />
    protected override void PreStart() => _ = Context.System.SurveyRegionsAsync(_region).PipeTo(Self);

    /// <summary>One region's reply.</summary>
    /// <param name="Member">Its node.</param>
    /// <param name="Entities">Entities by shard, for the shards that answered.</param>
    /// <param name="FailedShards">Shards that did not answer their region; their entities are unknown.</param>
    public sealed record Answer(Akka.Cluster.Member Member, ImmutableDictionary<string, int> Entities, ImmutableArray<string> FailedShards)
    {
        /// <summary>Whether the shard lives here.</summary>
        public bool Has(string shard) => Entities.ContainsKey(shard) || FailedShards.Contains(shard, StringComparer.Ordinal);
    }

    /// <summary>The replies of all regions.</summary>
    /// <param name="Answers">The nodes that host a region of the type, in address order.</param>
    /// <param name="Silent">The nodes that did not reply in time. Their shards are unknown.</param>
    /// <param name="Coordinator">The shard coordinator's node, or null if it was not found.</param>
    public sealed record Result(ImmutableArray<Answer> Answers, ImmutableArray<Akka.Cluster.Member> Silent, Address? Coordinator);
}
