using System.Text.Json.Nodes;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Node.Http;
using static ActorDist.Node.Capabilities.Autoscale.AutoscaleRoutes;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>The webhooks of a policy, and the URLs that execute it without other credentials.</summary>
internal static class WebhookRoutes
{
    /// <summary>The version segment of webhook URLs.</summary>
    public const string Version = "1";

    /// <summary>The path prefix of webhook URLs. They need no token, because the secret in the URL authorizes the call.</summary>
    public const string Execute = TokenGuard.WebhookPath;

    private const string Webhooks = PolicyRoutes.Policy + "/webhooks";
    private const string OneWebhook = Webhooks + "/{webhookId}";

    public static void Map(ServedRoutes routes)
    {
        routes.Map("GET", Webhooks, ListAsync);
        routes.Map("POST", Webhooks, RepeatRule.NeedsKey, AddAsync);
        routes.Map("GET", OneWebhook, async (http, groups) =>
        {
            DemandToken(http);
            var group = await ReadAsync(http, groups);
            var webhook = PolicyRoutes.PolicyOf(http, group).Webhooks.FirstOrDefault(known => known.Id == Id(http, "webhookId"))
                ?? throw OtterRefusalException.NoSuchWebhook();
            await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject { ["webhook"] = DefinitionJson.Webhook(PathOf(http), group, webhook) });
        });
        routes.Map("PUT", OneWebhook, RepeatRule.Harmless, async (http, groups) =>
        {
            var draft = DefinitionReader.Webhook(await DefinitionReader.BodyAsync(http.Request), "the body", isNew: false);
            await DecideAsync(http, groups, stamp => new GroupCommand.PutWebhook(stamp, Id(http, "policyId"), Id(http, "webhookId"), draft));
            NoContent(http);
        });
        routes.Map("DELETE", OneWebhook, RepeatRule.Harmless, async (http, groups) =>
        {
            await DecideAsync(http, groups, stamp => new GroupCommand.DeleteWebhook(stamp, Id(http, "policyId"), Id(http, "webhookId")));
            NoContent(http);
        });
        routes.Map("POST", Execute + "/{version}/{capability}", RepeatRule.Cooldown, ExecuteAsync);
    }

    private static string PathOf(HttpContext http) => DefinitionJson.PolicyPath(Tenant(http), Id(http, "groupId"), Id(http, "policyId"));

    private static async Task ListAsync(HttpContext http, ScalingGroups groups)
    {
        DemandToken(http);
        var group = await ReadAsync(http, groups);
        var (page, links) = Paging.Of(http, PolicyRoutes.PolicyOf(http, group).Webhooks, webhook => $"{webhook.Id}");
        await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
        {
            ["webhooks"] = new JsonArray([.. page.Select(webhook => DefinitionJson.Webhook(PathOf(http), group, webhook))]),
            ["webhooks_links"] = links,
        });
    }

    private static async Task AddAsync(HttpContext http, ScalingGroups groups)
    {
        var drafts = DefinitionReader.Webhooks(await DefinitionReader.BodyAsync(http.Request));
        var reply = Decided(http, await groups.AddWebhooksAsync(
            Tenant(http), Id(http, "groupId"), Id(http, "policyId"), RegisterHeaders.IdempotencyKey(http.Request), drafts));
        var group = await ReadAfterWriteAsync(http, groups);
        OtterAnswer.Locate(http, PathOf(http) + "webhooks/");
        await OtterAnswer.WriteAsync(http, StatusCodes.Status201Created, new JsonObject
        {
            ["webhooks"] = new JsonArray([.. Webhook.Of(drafts, reply.RequestId).Select(webhook => DefinitionJson.Webhook(PathOf(http), group, webhook))]),
        });
    }

    /// <summary>The usual answer to a failed read would say that nothing was done.</summary>
    private static async Task<GroupState> ReadAfterWriteAsync(HttpContext http, ScalingGroups groups)
    {
        try
        {
            return await ReadAsync(http, groups);
        }
        catch (QuorumUnavailableException e)
        {
            throw new OtterRefusalException(
                StatusCodes.Status503ServiceUnavailable,
                "OutcomeUnknown",
                $"The webhooks were added, but their URLs could not be read. List the webhooks to get them. {e.Message}");
        }
    }

    /// <summary>
    /// Returns 202 even for an unknown secret, so that callers cannot probe for valid ones. An execution is durable on a majority before
    /// the response. If consensus does not complete, the caller gets an error.
    /// </summary>
    private static async Task ExecuteAsync(HttpContext http, ScalingGroups groups)
    {
        var metric = DefinitionReader.Metric(http.Request);
        if (string.Equals((string?)http.Request.RouteValues["version"], Version, StringComparison.Ordinal)
            && CapabilityOf((string)http.Request.RouteValues["capability"]!) is { } capability
            && await groups.ExecuteWebhookAsync(capability, RegisterHeaders.IdempotencyKey(http.Request), metric) is { Kind: not OutcomeKind.Done } answer)
        {
            _ = Decided(http, answer);
        }

        await OtterAnswer.WriteAsync(http, StatusCodes.Status202Accepted, new JsonObject());
    }

    private static byte[]? CapabilityOf(string text)
    {
        var bytes = new byte[WebhookCapability.Bytes];
        return text.Length == 2 * WebhookCapability.Bytes
            && Convert.FromHexString(text, bytes, out _, out _) == System.Buffers.OperationStatus.Done
                ? bytes
                : null;
    }
}
