namespace ActorDist.Pbm.Protocol;

/// <summary>
/// Keeps pbm in the cluster that the user chose. Behind a tunnel, the addresses that its nodes list can lead to another cluster,
/// whose nodes have the same names.
/// </summary>
/// <param name="chosen">The connection to the address that the user chose.</param>
internal sealed class ExpectedCluster(PbmConnection chosen)
{
    public static ExpectedCluster Of(PbmConnection connection) => connection.ListedBy ?? new ExpectedCluster(connection);

    /// <summary>Connects to a listed address. Without TLS, the node must identify itself before it gets the token.</summary>
    /// <exception cref="CannotConnectException">The node is unreachable, is in another cluster, or rejected the client.</exception>
    public async Task<PbmConnection> OpenAsync(NodeAddress address, string? token, TimeSpan limit, CancellationToken cancel)
    {
        if (address == chosen.Address)
            return await PbmConnection.OpenAsync(address, token, limit, cancel);

        PbmConnection connection;
        try
        {
            connection = await PbmConnection.OpenAsync(address, token, tokenNeedsTls: true, limit, cancel);
        }
        catch (CannotConnectException refusal) when (refusal.IsRefusal)
        {
            if (!Includes(refusal.Cluster, refusal.UsesTls))
                throw NotIncluded(address);

            var tokenWasWithheld = token is not null && !refusal.UsesTls;
            if (!tokenWasWithheld)
                throw;

            connection = await PbmConnection.OpenAsync(address, token, limit, cancel);
        }

        if (!Includes(connection.Hello.Cluster, connection.UsesTls))
        {
            await connection.DisposeAsync();
            throw NotIncluded(address);
        }

        connection.ListedBy = this;
        return connection;
    }

    private bool Includes(string? clusterId, bool certificateProvesHost)
    {
        if (clusterId is not null && chosen.Hello.Cluster is { } expected)
            return string.Equals(clusterId, expected, StringComparison.Ordinal);

        if (certificateProvesHost)
            return true;

        // A tunnel that keeps the port number looks direct too, so rely on it only if the cluster is too old to name itself.
        return chosen.Hello.Cluster is null && WasReachedDirectly();
    }

    /// <summary>Plain connections are on loopback, so a node that lists the port that pbm dialled should be on this machine.</summary>
    public bool WasReachedDirectly()
    {
        var self = chosen.Hello.Nodes?.FirstOrDefault(node => string.Equals(node.Name, chosen.Hello.Node, StringComparison.Ordinal));
        return NodeAddress.Parse(self?.Pbm)?.Port == chosen.Address.Port;
    }

    private CannotConnectException NotIncluded(NodeAddress address) => new(
        $"from here, {address} does not lead to the cluster of {chosen.Address}. Behind a tunnel, pass each node's forwarded address");
}
