namespace ActorDist.Client;

/// <summary>A held lock, permit or leadership. Dispose of it to release it.</summary>
public sealed class HeldLock : IAsyncDisposable
{
    private readonly LiveSession _session;

    internal HeldLock(string name, long token, LiveSession session) => (Name, Token, _session) = (name, token, session);

    /// <summary>The lock's name.</summary>
    public string Name { get; }

    /// <summary>The fencing token. A paused holder may outlive its lease, so the resource should reject older tokens.</summary>
    public long Token { get; }

    /// <summary>Cancelled when the lease may have expired, so that another client may hold the lock.</summary>
    public CancellationToken Lost => _session.Lost;

    /// <summary>Releases the lock.</summary>
    public ValueTask DisposeAsync() => _session.DisposeAsync();
}
