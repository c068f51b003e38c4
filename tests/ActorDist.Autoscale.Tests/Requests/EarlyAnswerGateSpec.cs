using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>The last release would miss a request that has no record, so the answer waits for it while that release may run.</summary>
public sealed class EarlyAnswerGateSpec
{
    [Fact]
    public async Task The_answer_waits_for_the_record_until_the_upgrade_is_finalized()
    {
        await using var nodes = await RegisterNodes.StartAsync(
            1, TestContext.Current.CancellationToken, settings: null,
            new TenantStateMachine(), new ScalingGroupStateMachine(), new EffectStateMachine(), new RequestTargetStateMachine());
        var node = nodes["n1"];
        var groups = new ScalingGroups(node.Consensus, new NoConvergence(), TimeProvider.System);
        await using var services = new ServiceCollection()
            .AddScalingRequests(new ScalingRequestSettings(1, WriteToMajority: true, Eventually.Patience, Eventually.Patience, 1))
            .AddSingleton<IConsensus>(new NoRecords(node.Consensus))
            .AddSingleton(groups)
            .AddSingleton(node.Part<ActorSystem>())
            .AddSingleton(node.Part<RegisterSettings>())
            .AddSingleton(TimeProvider.System)
            .BuildServiceProvider();
        var store = services.GetRequiredService<RequestExecutor>();

        var before = await store.WriteAsync(new ScalingEffect("before", "acme/web", 1));
        var version = ClusterVersion.Get(node.Part<ActorSystem>());
        version.StoreIn(node.Storage);
        Assert.True(version.Raise(ClusterVersion.Newest));
        var after = await store.WriteAsync(new ScalingEffect("after", "acme/web", 1));

        Assert.Equal((EffectWriteStatus.Unknown, EffectWriteStatus.Written), (before.Status, after.Status));
    }

    private sealed class NoRecords(IConsensus own) : IConsensus
    {
        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
            RequestTargetStateMachine.ClaimUpdatedBy(key, body.Span) is null
                ? own.ExecuteAsync(key, body, options)
                : Task.FromResult(new ConsensusAnswer(new(OutcomeKind.Failed, null, default, "the disk is full"), null, null));

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);
    }
}
