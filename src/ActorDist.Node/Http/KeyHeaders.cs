using System.Globalization;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Management.Commands;

namespace ActorDist.Node.Http;

/// <summary>Sends the epoch and the key clock with every response, so that a client's first write can have a short-lived key.</summary>
internal static class KeyHeaders
{
    /// <summary>A node without a quorum must not hold a request up for longer.</summary>
    private static readonly TimeSpan EpochTimeout = TimeSpan.FromMilliseconds(500);

    public static void UseKeyHeaders(this IApplicationBuilder app)
    {
        // The actor system starts later.
        var store = new Lazy<IdempotencyStore>(
            app.ApplicationServices.GetRequiredService<IdempotencyStore>, LazyThreadSafetyMode.PublicationOnly);
        app.Use(async (http, next) =>
        {
            var keys = store.Value;

            // The clock is read last, because serving the request may advance it.
            http.Response.OnStarting(() => AddAsync(http.Response.Headers, keys));

            // A node that has just started has not read the epoch yet.
            var key = http.Request.Headers[RegisterHeaders.IdempotencyKeyName];
            if (keys.Epoch is null && GeneratedKey.LacksEpoch(SentKey.Unquoted(key.ToString())))
            {
                Task read = keys.ShortLivedKeys.PeriodAsync();
                await read.WaitAsync(EpochTimeout, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            await next(http);
        });
    }

    private static Task AddAsync(IHeaderDictionary headers, IdempotencyStore keys)
    {
        if (keys.Epoch is { } epoch)
            headers["Idempotency-Epoch"] = epoch.ToString(CultureInfo.InvariantCulture);

        headers["Idempotency-Clock"] = keys.Acknowledged.Clock.ToString(CultureInfo.InvariantCulture);

        return Task.CompletedTask;
    }
}
