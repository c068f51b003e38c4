using System.Globalization;
using ActorDist.Cluster.Names;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Registers;

/// <summary>Lists and watches registers, and lists the recipes that are stored in them.</summary>
internal static class RegisterQueryRoutes
{
    private const int DefaultWaitMs = 30_000;
    private const int MaxWaitMs = 60_000;

    private static readonly RouteInput[] Paging =
    [
        RouteInput.Query("prefix", "Only names that start with this."),
        RouteInput.Query("after", "The previous page's next. Only a page without next is the last."),
        RouteInput.Whole("limit", $"The page size, 1 to {RegisterQueries.MaxLimit}. The default is {RegisterQueries.DefaultLimit}."),
    ];

    public static void MapRegisterQueryRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/v1/registers", Serve(ListAsync)).WithMetadata(new RouteDescription(
            "registers",
            "Lists registers in byte order. A page reflects every acknowledged write, but is not a snapshot.",
            [.. Paging, RouteInput.Switch("values", "false returns only names and versions.")])
        {
            Answer = typeof(RegisterListingJson),
        });
        routes.MapGet(RegisterName.Prefix + "{key}/watch", Serve(WatchAsync)).WithMetadata(new RouteDescription(
            "registers",
            "Waits until the register differs from a known version, and returns its latest state. Returns 304 on timeout.",
            RouteInput.Whole("after", "The last version seen, or 0 if the register was absent. Omit it to get the current state."),
            RouteInput.Whole("waitMs", $"How long to wait, up to {MaxWaitMs}. The default is {DefaultWaitMs}."))
        {
            Answer = typeof(RegisterEntryJson),
            OtherAnswers = [(304, null)],
        });
        routes.MapGet("/v1/recipes/{kind}", Serve((http, _, _) => ListRecipesAsync(http))).WithMetadata(
            new RouteDescription("recipes", "Lists the names of one kind of recipe, such as lock.", Paging) { Answer = typeof(NamePage), Refusals = [404] });

        RequestDelegate Serve(Func<HttpContext, RegisterQueries, CancellationToken, Task> serve) =>
            RefusedRequestException.Answered<RegisterQueries>(routes.ServiceProvider, async (http, queries) =>
            {
                var stopping = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
                using var ended = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, stopping);
                try
                {
                    await serve(http, queries, ended.Token);
                }
                catch (Exception e) when (e is QuorumUnavailableException or OperationCanceledException)
                {
                    var error = e is QuorumUnavailableException ? e.Message : "The node is shutting down. Use another node.";
                    await NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new RegisterJson.NotDoneBody("failed", error));
                }
            });
    }

    private static async Task ListAsync(HttpContext http, RegisterQueries queries, CancellationToken cancellation)
    {
        // A trailing slash is a read with an empty name. Reject it, or the client would take the listing for the register's value.
        if (http.Request.Path.Value is [.., '/'] && !http.Request.Query.ContainsKey("prefix"))
            throw new RefusedRequestException(StatusCodes.Status404NotFound, "The register name is empty. To list, use /v1/registers.");
        var withValues = QuerySwitch.Of(http.Request.Query["values"], otherwise: true)
            ?? throw RefusedRequestException.BadRequest($"values must be true or false, not '{http.Request.Query["values"]}'.");
        var page = await queries.ListAsync(Text(http, "prefix") ?? "", Text(http, "after") ?? "", Limit(http), cancellation);
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, RegisterListingJson.Of(page, withValues));
    }

    private static async Task WatchAsync(HttpContext http, RegisterQueries queries, CancellationToken cancellation)
    {
        var wait = TimeSpan.FromMilliseconds(Number(http, "waitMs", 0, MaxWaitMs) ?? DefaultWaitMs);
        if (await queries.WatchAsync(RegisterName.Of(http), Number(http, "after", 0, long.MaxValue), wait, cancellation) is { } entry)
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, RegisterEntryJson.Of(entry));
        else
            http.Response.StatusCode = StatusCodes.Status304NotModified;
    }

    private static async Task ListRecipesAsync(HttpContext http)
    {
        var (kind, limit, services) = ((string)http.Request.RouteValues["kind"]!, Limit(http), http.RequestServices);
        if (!KeyNames.Kinds.Contains(kind, StringComparer.Ordinal))
            throw new RefusedRequestException(StatusCodes.Status404NotFound, $"The kinds are {string.Join(", ", KeyNames.Kinds)}.");
        var names = await new KeyNames(services.GetRequiredService<IConsensus>(), services.GetRequiredService<IRecipes>())
            .ListAsync(kind, Text(http, "prefix") ?? "", Text(http, "after") ?? "", limit + 1);
        var page = new NamePage([.. names.Take(limit)], names.Count > limit ? names[limit - 1] : null);
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, page);
    }

    private static int Limit(HttpContext http) => (int)(Number(http, "limit", 1, RegisterQueries.MaxLimit) ?? RegisterQueries.DefaultLimit);

    private static string? Text(HttpContext http, string name) => http.Request.Query[name] switch
    {
        [] => null,
        [var text] => text,
        _ => throw RefusedRequestException.BadRequest($"{name} is given more than once."),
    };

    private static long? Number(HttpContext http, string name, long min, long max) => Text(http, name) is not { } text ? null
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max ? number
        : throw RefusedRequestException.BadRequest($"{name} must be an integer from {min} to {max}, not '{text}'.");

    private sealed record NamePage(IReadOnlyList<string> Names, string? Next = null);
}
