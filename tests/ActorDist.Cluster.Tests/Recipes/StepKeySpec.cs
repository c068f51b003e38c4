using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>A wait sends several commands for one idempotency key.</summary>
public sealed class StepKeySpec : IAsyncLifetime
{
    private static readonly RecipeCommand Take = new(RecipeOperation.Take);

    private RegisterNodes _nodes = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IRecipes Recipes => _nodes["n1"].Recipes;

    public async ValueTask InitializeAsync() => _nodes = await RegisterNodes.StartAsync(1, Cancel, machines: [.. RecipeMachines.All]);

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task User_keys_do_not_collide_with_the_steps_of_a_wait()
    {
        await Recipes.ExecuteAsync("queue", "jobs", Take, "a");
        await Recipes.ExecuteAsync("queue", "jobs", Take, "b");
        await FillAsync();
        for (var retry = 0; retry < 2; retry++)
            Assert.Equal((1, 2, 3, 4), (await TakeAsync("a"), await TakeAsync("a#1"), await TakeAsync("b#1"), await TakeAsync("b")));
        Assert.True((await Recipes.ExecuteAsync("queue", "jobs", Take with { Name = "other" }, "a")).IsKeyReused);

        await using var session = await Recipes.StartAsync(TimeSpan.FromMinutes(5), "spec");
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" };
        await Recipes.ExecuteAsync("lock", "deploy", acquire with { Name = "holder" }, "k#out");
        Assert.True((await Recipes.ExecuteAsync("lock", "deploy", acquire, "k", TimeSpan.Zero, Cancel)).Is(RecipeStatus.Waiting));
        Assert.Empty((await LockModel.StateAsync(Recipes, "lock", "deploy")).Waiters);
    }

    [Fact]
    public async Task A_wait_keeps_its_step_keys_across_an_upgrade_and_a_rollback()
    {
        await TakeAsOlderNodeAsync("old");
        await Recipes.ExecuteAsync("queue", "jobs", Take, "new");
        await SpeakAsync(NodeDescription.WireOfFirstVotes);
        await Recipes.ExecuteAsync("queue", "jobs", Take, "mixed");
        await FillAsync();
        await TakeAsOlderNodeAsync("old#1");
        Assert.Equal((2, 3), (await TakeAsync("mixed"), await TakeAsync("new")));
        Assert.Equal(OutcomeKind.Done, (await TakeAsOlderNodeAsync("mixed")).Kind);
        Assert.Equal(2, RecipeReply.Decode((await TakeAsOlderNodeAsync("mixed#1")).Reply).Data.Span[0]);
        Assert.Equal(NameVerdict.Reused, (await TakeAsOlderNodeAsync("new")).Name);

        await SpeakAsync(int.MaxValue);

        Assert.Equal((1, 2, 3), (await TakeAsync("old"), await TakeAsync("mixed"), await TakeAsync("new")));
    }

    [Fact]
    public async Task A_wait_of_the_first_release_is_replayed()
    {
        await TakeWithoutFingerprintAsync("served");
        await TakeWithoutFingerprintAsync("interrupted");
        await FillAsync();
        await TakeWithoutFingerprintAsync("served#1");

        for (var retry = 0; retry < 2; retry++)
            Assert.Equal((1, 2, 3), (await TakeAsync("served"), await TakeAsync("interrupted"), await TakeAsync("new")));
    }

    private async Task TakeWithoutFingerprintAsync(string key)
    {
        var named = new IdempotentOperation(IdempotentOperations.Identity("queue/jobs", key), Request: 0, Releases: null);
        var answer = await _nodes["n1"].Part<ConsensusClient>()
            .PresentAsync(new RegisterKey("queue/jobs"), Take.Encode(), default, named, Eventually.Patience);
        Assert.Equal(OutcomeKind.Done, answer.Outcome.Kind);
    }

    private Task SpeakAsync(int wire)
    {
        var directory = _nodes["n1"].Part<NodeDirectory>();
        NodeDirectory.Announce(_nodes["n1"].Part<ActorSystem>(), directory.Nodes.Single() with { NewestWire = wire });
        return Eventually.HoldsAsync(() => directory.Nodes.Single().NewestWire == wire);
    }

    private async Task FillAsync()
    {
        for (byte item = 1; item <= 8; item++)
            await Recipes.ExecuteAsync("queue", "jobs", new RecipeCommand(RecipeOperation.Put) { Data = new[] { item } });
    }

    private async Task<int> TakeAsync(string key) =>
        Assert.Single((await Recipes.ExecuteAsync("queue", "jobs", Take, key, Eventually.Patience, Cancel)).Reply.Data.ToArray());

    private async Task<Outcome> TakeAsOlderNodeAsync(string key) =>
        (await _nodes["n1"].Consensus.ExecuteAsync(new RegisterKey("queue/jobs"), Take.Encode(), new OperationOptions(IdempotencyKey: key)))
        .Outcome;
}
