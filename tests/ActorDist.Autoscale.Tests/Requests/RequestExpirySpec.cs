using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.StateMachines.Idempotency;
using Akka.Actor;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

public sealed class RequestExpirySpec
{
    [Fact]
    public async Task Should_remove_both_records_of_expired_requests_and_no_others()
    {
        await using var nodes = await RegisterNodes.StartAsync(
            1, TestContext.Current.CancellationToken, settings: null, new EffectStateMachine(), new RequestTargetStateMachine());
        var (consensus, time, retention) = (nodes["n1"].Consensus, new ManualTime(), TimeSpan.FromSeconds(1));
        var store = new RegisterEffectStore(consensus);
        await Task.WhenAll(Enumerable.Range(100, 150).Select(i => RecordAsync($"old-{i}")));
        time.Advance(TimeSpan.FromMilliseconds(1));
        await RecordAsync("fresh");
        time.Advance(retention - TimeSpan.FromMilliseconds(1));

        nodes["n1"].Part<ActorSystem>().ActorOf(Props.Create<RequestExpiry>(consensus, retention, retention, time));
        await consensus.ExecuteAsync(EffectStateMachine.KeyOf("fresh"), RequestRemoval.At(version: 7), default);

        // The wall clock alone removes nothing: the sweep only stamps the records with period 0.
        await Eventually.HoldsAsync(async () => (await new RequestRegisters(consensus).ReadAsync("old-249")).Target?.AtMs == 0);
        Assert.Equal(151, (await store.ListAsync("", 1000)).Effects.Count);
        for (var period = 0; period < 2; period++)
            await consensus.ExecuteAsync(KeyLedgerStateMachine.Key, KeyLedgerStateMachine.Advance(period, 0), default);

        await Eventually.HoldsAsync(async () => (await store.ListAsync("", 1000)).Effects is [{ RequestId: "fresh" }]);
        await Eventually.HoldsAsync(async () => (await consensus.ExecuteAsync(
            RequestTargetStateMachine.KeyOf("old-249"), RequestTargetStateMachine.Get(), new OperationOptions(ReadMode.Linearizable)))
            .Outcome.State is { Exists: false });

        async Task RecordAsync(string id)
        {
            var target = new RequestTarget(new ScalingEffect(id, "web", 1), "acme/web", time.GetUtcNow().ToUnixTimeMilliseconds());
            await consensus.ExecuteAsync(RequestTargetStateMachine.KeyOf(id), RequestTargetStateMachine.Settle(target), default);
            Assert.Equal(EffectWrite.Written, await store.WriteAsync(target.Effect));
        }
    }
}
