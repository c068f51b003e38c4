using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>A lock, semaphore permits or leadership, held until it is released or its session ends.</summary>
public sealed class Grant : IAsyncDisposable
{
    private readonly IRecipes _recipes;
    private readonly string _kind;
    private readonly string _name;
    private readonly RecipeCommand _acquired;
    private readonly Func<Task<RecipeResult>> _release;

    internal Grant(
        IRecipes recipes, string kind, string name, RecipeCommand acquired, long token, Func<Task<RecipeResult>> release, CancellationToken lost) =>
        (_recipes, _kind, _name, _acquired, Token, _release, Lost) = (recipes, kind, name, acquired, token, release, lost);

    /// <summary>
    /// The fencing token. Send it with every write to the protected resource, which must reject tokens below the highest it has seen.
    /// </summary>
    public long Token { get; }

    /// <summary>
    /// Cancelled when the session ends, and the holder must then stop. It cannot fire while the process is paused, so fencing is still
    /// required.
    /// </summary>
    public CancellationToken Lost { get; }

    /// <summary>Releases this grant. Calling it again, or disposing afterwards, never releases another grant.</summary>
    /// <returns>The outcome. If the cluster could not be reached, the session completes the release in the background.</returns>
    public Task<RecipeResult> ReleaseAsync() => _release();

    /// <summary>Publishes a new value as the leader of an election.</summary>
    public Task<RecipeResult> ProclaimAsync(ReadOnlyMemory<byte> value) => _recipes.ExecuteAsync(
        _kind, _name, _acquired with { Operation = RecipeOperation.Proclaim, Token = Token, Data = value });

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await ReleaseAsync();
}
