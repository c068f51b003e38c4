namespace ActorDist.Coordination;

/// <summary>
/// Sends lock requests to one node. Each may be repeated. A request that is worth repeating throws <see cref="Client.NotDoneException"/>.
/// </summary>
internal interface ILockNode
{
    Task<bool> IsHeldAsync(string name, CancellationToken cancellation);

    /// <returns>The new session's ID.</returns>
    Task<string> OpenAsync(TimeSpan lease, string owner, CancellationToken cancellation);

    /// <returns>The fencing token, or null if another session holds the lock.</returns>
    Task<long?> AcquireAsync(string name, string session, string owner, CancellationToken cancellation);

    /// <returns>The sessions that have ended.</returns>
    Task<string[]> RenewAsync(string[] sessions, CancellationToken cancellation);

    Task CloseAsync(string session, CancellationToken cancellation);
}
