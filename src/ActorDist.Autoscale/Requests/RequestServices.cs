using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Bypass;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Acceleration;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Builds the path of a scaling request. Each part calls only later ones:
/// <list type="number">
/// <item><see cref="ScalingRequestClient"/> takes the request from a route or from pbm, and sends it to the shard region.</item>
/// <item><see cref="ScalingRequestActor"/>, the entity of its ID, runs one attempt at a time.</item>
/// <item><see cref="RequestExecutor"/> finds out how far earlier attempts got.</item>
/// <item><see cref="ClaimedRequests"/> makes the three writes: claim, decide and record. The answer waits for two.</item>
/// <item><see cref="GroupBatcher"/> carries the second write to the group, whose <see cref="RequestLedger"/> applies it once.</item>
/// </list>
/// </summary>
internal static class RequestServices
{
    /// <summary>Call this after <c>AddConvergence</c>, because it replaces the <see cref="ScalingGroups"/> registered there.</summary>
    public static IServiceCollection AddScalingRequests(this IServiceCollection services, ScalingRequestSettings settings) => services
        .AddSingleton(settings)
        .AddSingleton<RequestTelemetry>()
        .AddSingleton<IScalingRequests>(node => new ScalingRequestClient(
            node.Get<IRequiredActor<ScalingRequestActor>>().ActorRef, settings, node.Get<RequestTelemetry>())
        {
            Removals = Removals.Get(node.Get<ActorSystem>()),
            Bypass = OwnerBypass.Of(node.Get<ActorSystem>()),
        })
        .AddSingleton<IEffectStore>(node => settings.WriteToMajority
            ? node.Get<RequestExecutor>()
            : new AsynchronousEffectStore(node.Get<RequestExecutor>(), AsynchronousEffectStore.UsualLag, node.Get<TimeProvider>()))
        .AddSingleton(CreateEffectStore)
        .AddSingleton(CreateCapacities)
        .AddSingleton(CreateGroups);

    private static RequestExecutor CreateEffectStore(IServiceProvider node)
    {
        var version = ClusterVersion.Get(node.Get<ActorSystem>());
        return new RequestExecutor(
            node.Get<ScalingGroups>().Store,
            node.Get<IConsensus>(),
            node.Get<RegisterSettings>(),
            node.Get<TimeProvider>(),
            answersEarly: () => version.Allows(ClusterVersion.EarlyAnswers));
    }

    private static GroupCapacities CreateCapacities(IServiceProvider node)
    {
        var groups = node.Get<ScalingGroups>().Store;
        return new GroupCapacities(groups.Reads, new TotalsBackfill(node.Get<IConsensus>(), node.Get<RequestExecutor>(), groups.Writes));
    }

    private static ScalingGroups CreateGroups(IServiceProvider node)
    {
        var consensus = node.Get<IConsensus>();
        var time = node.Get<TimeProvider>();
        var groups = new GroupStore(consensus, node.Get<IConvergence>(), time, node.Get<NamedEffects>());
        return new ScalingGroups(groups, new RequestIdGuard(groups, consensus, time, SubmitAsync).CheckAsync)
        {
            Settlement = node.Get<ILedgerSettlement>(),
        };

        // The shard region starts later, so its client is resolved on use.
        async Task<string?> SubmitAsync(ScalingEffect effect) => (await node.Get<IScalingRequests>()
            .SubmitAsync(new ScalingRequest(effect.RequestId, effect.GroupId, effect.Change), CancellationToken.None)).Error;
    }

    private static T Get<T>(this IServiceProvider node)
        where T : notnull => node.GetRequiredService<T>();
}
