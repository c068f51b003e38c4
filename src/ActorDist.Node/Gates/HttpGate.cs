using ActorDist.Cluster.Registers;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Gates;

/// <summary>
/// Rejects data requests while the node awaits a restore or is overloaded, and writes in a second cluster. Health and administration
/// routes always pass.
/// </summary>
internal static class HttpGate
{
    public const string AwaitingRestore = $"Nothing was done: {ConsensusClient.AwaitingRestore}.";
    public const string InSecondCluster = $"Nothing was done: {ConsensusClient.InSecondCluster}.";

    private static readonly object PermitItem = new();
    private static readonly object OverloadItem = new();

    private static readonly (PathString Prefix, string Store)[] Stores =
    [
        ("/v1/requests", "autoscale"), ("/v1/registers", "register"), ("/v1/quorum", "quorum"), ("/v1/crdts", "crdt"), ("/v1/recipes", "recipe"),
        ("/v1/transactions", "txn"), ("/v1.0", "autoscale"), ("/v1/groups", "autoscale"), ("/v1/documents", "crdt"),
    ];

    /// <summary>
    /// The routes that bypass admission control. Watches mostly wait. Rejecting a renewal would cost a client its locks, and rejecting the
    /// end of a session would keep them held.
    /// </summary>
    private static readonly string[] UnlimitedRoutes = ["/watch", "/changes", "/sessions/renew", "/sessions/{session}"];

    public static void UseGate(this IApplicationBuilder app)
    {
        // Resolve these lazily, because they require the actor system, which starts later.
        var admission = new Lazy<AdmissionControl>(app.ApplicationServices.GetRequiredService<AdmissionControl>);
        var clients = new Lazy<ConsensusClient>(app.ApplicationServices.GetRequiredService<ConsensusClient>);
        app.Use((http, next) => StoreOf(http.Request.Path) is not { } store ? next(http)
            : clients.Value.AwaitsRestore ? RejectAsync(http, store, AwaitingRestore)
            : clients.Value.IsInSecondCluster && !HttpMethods.IsGet(http.Request.Method) ? RejectAsync(http, store, InSecondCluster)
            : IsUnlimited(http) ? next(http)
            : AdmitAsync(http, next, admission.Value, store));
    }

    /// <summary>Releases the permit of a request that is about to block on another client. Such waits have their own limit.</summary>
    public static void ReleasePermit(HttpContext http) => (http.Items[PermitItem] as IDisposable)?.Dispose();

    public static bool IsRejectedForOverload(HttpContext http) => http.Items.ContainsKey(OverloadItem);

    /// <summary>Rejects a request without looking at its route. It may be a retry, like a transaction, so its outcome is unknown.</summary>
    public static Task RejectUnreadAsync(HttpContext http, string error) => RejectAsync(http, "txn", error);

    private static string? StoreOf(PathString path) =>
        Array.Find(Stores, store => path.StartsWithSegments(store.Prefix, StringComparison.OrdinalIgnoreCase)).Store;

    private static bool IsUnlimited(HttpContext http) => http.GetEndpoint() is not RouteEndpoint { RoutePattern.RawText: { } route }
        || Array.Exists(UnlimitedRoutes, end => route.EndsWith(end, StringComparison.Ordinal))
        || http.Request.RouteValues["operation"] is "release";

    private static async Task AdmitAsync(HttpContext http, RequestDelegate next, AdmissionControl admission, string store)
    {
        if (await admission.EnterAsync(store, http.RequestAborted) is not { } permit)
        {
            http.Items[OverloadItem] = true;
            await RejectAsync(http, store, AdmissionControl.Rejection);
            return;
        }

        try
        {
            http.Items[PermitItem] = permit;
            await next(http);
        }
        finally
        {
            if (http.RequestAborted.IsCancellationRequested)
                permit.Abandon();
            else
                permit.Dispose();
        }
    }

    /// <summary>
    /// Rejects a request with 503. It reports an unknown outcome if the request may be a retry, which includes transactions, whose ID can
    /// be in the unread body.
    /// </summary>
    private static Task RejectAsync(HttpContext http, string store, string error)
    {
        const int Status = StatusCodes.Status503ServiceUnavailable;
        if (http.Request.Path.StartsWithSegments("/v1.0", StringComparison.OrdinalIgnoreCase))
        {
            http.Response.Headers.RetryAfter = NodeJson.Soon;
            return OtterError.WriteAsync(http, Status, IdempotentRequests.MayBeRetry(http.Request) ? "OutcomeUnknown" : "ServiceUnavailable", error);
        }

        return http.Request.RouteValues["requestId"] is string id
            ? NodeJson.WriteAsync(http, Status, new NodeJson.RequestBody(id, "unknown", null, null, null, error))
            : IdempotentRequests.RejectAsync(http, error, mayHaveKey: store is "txn");
    }
}
