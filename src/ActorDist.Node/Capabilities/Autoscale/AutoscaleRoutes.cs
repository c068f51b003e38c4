using System.Text.Json.Nodes;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.Consensus;
using ActorDist.Node.Access;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>
/// The HTTP API for scaling groups, with the paths, status codes and errors of Otter's API. A change is durable on a majority before the
/// response is sent. A retry with the same <c>Idempotency-Key</c> gets the same response.
/// </summary>
internal static class AutoscaleRoutes
{
    /// <summary>A tenant's groups.</summary>
    internal const string Groups = "/v1.0/{tenant}/groups";

    /// <summary>One group.</summary>
    internal const string Group = Groups + "/{groupId}";

    /// <summary>The command whose idempotency key can be the ID of a scaling request.</summary>
    internal const string Scale = Group + "/scale";

    /// <summary>The name of this API in the OpenAPI documents.</summary>
    private const string Capability = "autoscale";

    private const string Resource = "ActorDist.Node.Http.Autoscale.autoscale.openapi.json";

    /// <summary>Maps /v1.0.</summary>
    public static void MapAutoscaleRoutes(this IEndpointRouteBuilder routes)
    {
        var served = new ServedRoutes(routes);
        GroupRoutes.Map(served);
        PolicyRoutes.Map(served);
        WebhookRoutes.Map(served);
        ServerRoutes.Map(served);
        routes.MapGet("/v1.0/openapi.json", ServeDescriptionAsync).ExcludeFromDescription()
            .WithMetadata(new WrittenDescription(Capability, () => Description(routes.ServiceProvider)));
    }

    /// <summary>The tenant of a request.</summary>
    internal static string Tenant(HttpContext http) => TenantStateMachine.Checked((string)http.Request.RouteValues["tenant"]!);

    /// <summary>The group of a request, <c>TENANT/GROUP</c>.</summary>
    internal static string Name(HttpContext http) => $"{Tenant(http)}/{Id(http, "groupId")}";

    /// <summary>An ID in the path.</summary>
    internal static Guid Id(HttpContext http, string part) => Guid.Parse((string)http.Request.RouteValues[part]!);

    /// <summary>Reads the group in the request path.</summary>
    /// <exception cref="OtterRefusalException">The group does not exist.</exception>
    internal static async Task<GroupState> ReadAsync(HttpContext http, ScalingGroups groups) =>
        await groups.ReadAsync(Name(http)) ?? throw OtterRefusalException.NoSuchGroup();

    /// <summary>Reads a Boolean query parameter.</summary>
    internal static bool Flag(HttpContext http, string name, bool otherwise = false) => QuerySwitch.Of(http.Request.Query[name], otherwise)
        ?? throw OtterRefusalException.Query($"{name} must be true or false; it is '{http.Request.Query[name]}'.");

    /// <summary>Whether the query asks to include webhooks. Their URLs are secret, so this requires the token.</summary>
    internal static bool WithWebhooks(HttpContext http)
    {
        var asked = Flag(http, "webhooks");
        if (asked)
            DemandToken(http);
        return asked;
    }

    /// <summary>Requires the token, if one is configured, because a webhook URL is enough to scale a group.</summary>
    /// <exception cref="OtterRefusalException">The request has no valid token.</exception>
    internal static void DemandToken(HttpContext http)
    {
        if (Admission.Of(http).IsGranted)
            return;
        http.Response.Headers.WWWAuthenticate = "Bearer";
        throw new OtterRefusalException(
            StatusCodes.Status401Unauthorized, "Unauthorized", "Webhook URLs are secret. Send the node's token as Authorization: Bearer.");
    }

    /// <summary>Runs a command on the request's group.</summary>
    /// <exception cref="OtterRefusalException">The command failed or its outcome is unknown.</exception>
    internal static async Task<GroupReply> DecideAsync(HttpContext http, ScalingGroups groups, Func<CommandStamp, GroupCommand> command) =>
        Decided(http, await groups.DecideAsync(Name(http), RegisterHeaders.IdempotencyKey(http.Request), command));

    /// <summary>Returns the reply of a successful command.</summary>
    /// <exception cref="OtterRefusalException">The command failed or its outcome is unknown.</exception>
    internal static GroupReply Decided(HttpContext http, GroupAnswer answer)
    {
        if (answer.IsInProgress)
        {
            http.Response.Headers.RetryAfter = NodeJson.Soon;
            throw new OtterRefusalException(
                StatusCodes.Status409Conflict, "IdempotencyKeyInProgress",
                    "A request with this Idempotency-Key is in progress. Retry to get its result.");
        }

        if (answer.Listed is TenantOutcome.TooManyGroups)
        {
            throw new OtterRefusalException(
                StatusCodes.Status422UnprocessableEntity, "ScalingGroupOverLimitError",
                    $"A tenant can have at most {GroupLimits.MaxGroups} groups.");
        }

        if (answer.Listed is TenantOutcome.KeyReused)
            throw OtterRefusalException.Of(GroupOutcome.KeyReused);
        if (answer.Listed is TenantOutcome.KeyForgotten)
            throw OtterRefusalException.Of(GroupOutcome.KeyForgotten);
        if (answer.Listed is TenantOutcome.RepeatedAndGone)
            throw OtterRefusalException.NoSuchGroup();
        if (answer.Reply is not { } reply)
        {
            throw new OtterRefusalException(
                StatusCodes.Status503ServiceUnavailable,
                answer.Kind == OutcomeKind.Unknown ? "OutcomeUnknown" : "ServiceUnavailable",
                $"{answer.Error}. {RetryAdvice(http, answer.Kind)}");
        }

        http.Response.Headers["X-Response-Id"] = $"{reply.RequestId}";
        RegisterHeaders.MarkReplay(http.Response, reply.IsReplay);
        if (answer.RetryAfter is { } left)
            http.Response.Headers.RetryAfter = $"{Math.Ceiling(left.TotalSeconds):0}";
        return reply.Outcome == GroupOutcome.Done ? reply : throw OtterRefusalException.Of(reply.Outcome);
    }

    internal static void NoContent(HttpContext http) => http.Response.StatusCode = StatusCodes.Status204NoContent;

    private static string RetryAdvice(HttpContext http, OutcomeKind outcome)
    {
        if (RegisterHeaders.IdempotencyKey(http.Request) is not null)
            return "Send it again with the same Idempotency-Key.";
        if (outcome == OutcomeKind.Unknown && RequiredKeys.IsUnprotected(http))
            return "It may have been done, and it has no idempotency key. Check the group before you repeat it.";

        return "Send it again.";
    }

    /// <summary>The OpenAPI document, which follows the one that Otter has published.</summary>
    private static JsonObject Description(IServiceProvider services)
    {
        using var description = typeof(AutoscaleRoutes).Assembly.GetManifestResourceStream(Resource)!;
        var document = JsonNode.Parse(description)!.AsObject();
        var routes = services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();
        OpenApiDocument.AddRepeatRules(document, routes, "Error");
        return OpenApiDocument.WithGuards(document, "Error");
    }

    private static Task ServeDescriptionAsync(HttpContext http) =>
        NodeJson.WriteAsync(http, StatusCodes.Status200OK, Description(http.RequestServices));
}
