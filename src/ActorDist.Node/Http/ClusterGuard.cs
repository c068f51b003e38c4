namespace ActorDist.Node.Http;

/// <summary>Names the node's cluster in every response, and rejects a request that names another.</summary>
internal static class ClusterGuard
{
    private const string Header = "Cluster-Id";

    /// <summary>Must precede the token guard, because a client identifies a node before it shows its token.</summary>
    /// <param name="app">The application.</param>
    /// <param name="clusterId">Returns null until the node's disk has joined a cluster.</param>
    public static void UseClusterGuard(this IApplicationBuilder app, Func<string?> clusterId) => app.Use((http, next) =>
    {
        var own = clusterId();
        if (own is not null)
            http.Response.Headers[Header] = own;

        var expected = http.Request.Headers[Header].ToString();
        if (expected.Length == 0 || string.Equals(expected, own, StringComparison.Ordinal))
            return next(http);

        var error = $"This node does not belong to cluster {expected}. Nothing was done. Check the address.";
        return NodeJson.WriteErrorAsync(http, StatusCodes.Status421MisdirectedRequest, error);
    });
}
