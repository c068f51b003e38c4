using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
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
    public async Task A_wait_keeps_the_form_of_step_keys_that_it_was_stored_with()
    {
        await TakeWithPlainKeyAsync("served");
        await TakeWithPlainKeyAsync("interrupted");
        await Recipes.ExecuteAsync("queue", "jobs", Take, "new");
        await FillAsync();
        await TakeWithPlainKeyAsync("served#1");

        for (var retry = 0; retry < 2; retry++)
            Assert.Equal((1, 2, 3), (await TakeAsync("served"), await TakeAsync("interrupted"), await TakeAsync("new")));
        Assert.Equal(2, RecipeReply.Decode((await TakeWithPlainKeyAsync("interrupted#1")).Reply).Data.Span[0]);
        Assert.Equal(NameVerdict.Reused, (await TakeWithPlainKeyAsync("new")).Name);
    }

    [Fact]
    public async Task A_wait_that_was_stored_without_a_fingerprint_is_replayed()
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

    private async Task FillAsync()
    {
        for (byte item = 1; item <= 8; item++)
            await Recipes.ExecuteAsync("queue", "jobs", new RecipeCommand(RecipeOperation.Put) { Data = new[] { item } });
    }

    private async Task<int> TakeAsync(string key) =>
        Assert.Single((await Recipes.ExecuteAsync("queue", "jobs", Take, key, Eventually.Patience, Cancel)).Reply.Data.ToArray());

    private async Task<Outcome> TakeWithPlainKeyAsync(string key) =>
        (await _nodes["n1"].Consensus.ExecuteAsync(new RegisterKey("queue/jobs"), Take.Encode(), new OperationOptions(IdempotencyKey: key)))
        .Outcome;
}
