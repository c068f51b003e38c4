using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>One contender's place in a lock's queue or a double barrier, shared by the calls that wait for it on this node.</summary>
internal sealed class WaitingPlace
{
    private readonly Lock _gate = new();
    private (long Token, string? Key) _granted;
    private int _waiting;

    public void BeginWait() => Interlocked.Increment(ref _waiting);

    /// <summary>Returns true for the last waiting call, which withdraws the contender.</summary>
    public bool EndWait() => Interlocked.Decrement(ref _waiting) == 0;

    /// <summary>Gives a grant to the first call that sees it and to retries with its idempotency key. Others get "already held".</summary>
    public RecipeResult Claim(RecipeResult grant, string? key)
    {
        lock (_gate)
        {
            if (grant.Reply.Token <= _granted.Token && (key is null || _granted != (grant.Reply.Token, key)))
                return grant with { Reply = grant.Reply with { Status = RecipeStatus.AlreadyHeld } };
            _granted = (grant.Reply.Token, key);
            return grant;
        }
    }
}
