namespace ActorDist.Bench.Recipes;

/// <summary>One contender for a lock at one member.</summary>
internal interface ILockEndpoint : IDisposable
{
    /// <summary>Opens its session or lease, long enough for the whole run.</summary>
    Task OpenAsync(CancellationToken cancellation);

    /// <summary>Waits until it holds the lock.</summary>
    /// <returns>The error, or null on success.</returns>
    Task<string?> AcquireAsync(string name, CancellationToken cancellation);

    /// <summary>Releases the lock.</summary>
    /// <returns>The error, or null on success.</returns>
    Task<string?> ReleaseAsync(string name, CancellationToken cancellation);
}
