namespace ActorDist.Pbm.Protocol;

/// <summary>
/// Connects to the first of several nodes that answers. A silent node is not abandoned: after a second, the next one is greeted in
/// addition, as in Happy Eyeballs (RFC 8305).
/// </summary>
internal sealed class FirstConnection(Func<NodeAddress, CancellationToken, Task<PbmConnection>> open)
{
    private static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(1);

    private readonly Dictionary<Task<PbmConnection>, NodeAddress> _pending = [];

    /// <summary>Why each address that has ended did not answer.</summary>
    public Dictionary<NodeAddress, string> Failures { get; } = [];

    /// <returns>The connection, or null if no node answered.</returns>
    /// <exception cref="CannotConnectException">A node rejected the client.</exception>
    public async Task<PbmConnection?> OpenAsync(IEnumerable<NodeAddress> addresses, CancellationToken cancel)
    {
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        try
        {
            foreach (var address in addresses)
            {
                _pending[open(address, others.Token)] = address;
                if (await NextAsync(Task.Delay(HeadStart, others.Token)) is { } connection)
                    return connection;
            }

            while (_pending.Count > 0)
            {
                if (await NextAsync() is { } connection)
                    return connection;
            }

            return null;
        }
        finally
        {
            await others.CancelAsync();
            await CloseLosersAsync();
        }
    }

    /// <summary>Returns null if an attempt fails, or if one of the timers ends first.</summary>
    private async Task<PbmConnection?> NextAsync(params Task[] timers)
    {
        if (await Task.WhenAny([.. _pending.Keys, .. timers]) is not Task<PbmConnection> ended)
            return null;

        _pending.Remove(ended, out var address);
        try
        {
            return await ended;
        }
        catch (CannotConnectException e) when (!e.IsRefusal)
        {
            Failures[address] = e.Message;
            return null;
        }
    }

    private async Task CloseLosersAsync()
    {
        foreach (var loser in _pending.Keys)
        {
            await ((Task)loser).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (loser.IsCompletedSuccessfully)
                await (await loser).DisposeAsync();
        }
    }
}
