using ActorDist.Client;
using ActorDist.Cluster.Recipes;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using Akka.Actor;
using Akka.Configuration;
using Akka.DependencyInjection;

namespace ActorDist.Coordination.Embedded;

/// <summary>The node in this process. Its operations cannot be cancelled, and end after their own timeout.</summary>
internal sealed class EmbeddedLockNode(ActorSystem system) : ILockNode
{
    private IRecipes Recipes => field ??= RecipesOf(system);

    public static IRecipes RecipesOf(ActorSystem system) => DependencyResolver.For(system).Resolver.GetService<IRecipes>()
        ?? throw new ConfigurationException(
            "The embedded lease requires AddActorDist on this member. Call it, or use ActorDistLeaseOption on all members.");

    public async Task<bool> IsHeldAsync(string name, CancellationToken cancellation)
    {
        var read = await Recipes.ExecuteAsync(LockMachine.KindName, name, new RecipeCommand(RecipeOperation.Get));
        return RecipeMachine<GrantState>.StateOf(Expect(read, RecipeStatus.NotFound).Data).Holders.Count > 0;
    }

    public async Task<string> OpenAsync(TimeSpan lease, string owner, CancellationToken cancellation)
    {
        var (session, result) = await Recipes.OpenAsync(lease, owner);
        Expect(result);
        return $"{session}";
    }

    public async Task<long?> AcquireAsync(string name, string session, string owner, CancellationToken cancellation)
    {
        var command = new RecipeCommand(RecipeOperation.Acquire) { Session = session, Name = owner, NoWait = true };
        var reply = Expect(await Recipes.ExecuteAsync(LockMachine.KindName, name, command), RecipeStatus.AlreadyHeld, RecipeStatus.Busy);
        return reply.Status == RecipeStatus.Busy ? null : reply.Token;
    }

    public async Task<string[]> RenewAsync(string[] sessions, CancellationToken cancellation)
    {
        var (lost, result) = await Recipes.RenewAsync([.. sessions.Select(SessionId.Parse)]);
        Expect(result);
        return [.. lost.Select(session => $"{session}")];
    }

    public async Task CloseAsync(string session, CancellationToken cancellation) =>
        Expect(await Recipes.CloseAsync(SessionId.Parse(session)), RecipeStatus.NotFound);

    private static RecipeReply Expect(RecipeResult result, params RecipeStatus[] besidesOk)
    {
        if (result.Outcome != OutcomeKind.Done)
            throw new NotDoneException($"{result.Error}", mayBeDone: result.Outcome == OutcomeKind.Unknown);
        return result.IsOk || besidesOk.Contains(result.Reply.Status) ? result.Reply : throw new RecipeException("lease", result);
    }
}
