using System.Text.Json.Nodes;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Serializes groups and their parts in the JSON format of Otter's API.</summary>
internal static class DefinitionJson
{
    /// <summary>The JSON name of each deletion order.</summary>
    public static readonly IReadOnlyDictionary<DeletionOrder, string> Orders = new Dictionary<DeletionOrder, string>
    {
        [DeletionOrder.OldestFirst] = "oldest-first",
        [DeletionOrder.NewestFirst] = "newest-first",
        [DeletionOrder.OldestLaunchFirst] = "oldest-launch-first",
    };

    /// <summary>A group's full definition and state.</summary>
    public static JsonObject Manifest(string tenant, Guid id, GroupState group, bool withWebhooks) => new()
    {
        ["id"] = $"{id}",
        ["links"] = Self(GroupPath(tenant, id)),
        ["groupConfiguration"] = Configuration(group.Configuration),
        ["launchConfiguration"] = Launch(group),
        ["scalingPolicies"] = new JsonArray([.. group.Policies.Select(policy => Policy(tenant, id, policy, withWebhooks ? group : null))]),
        ["scalingPolicies_links"] = Link($"{GroupPath(tenant, id)}policies/", "policies"),
        ["state"] = State(group),
    };

    /// <summary>A group's actual and desired capacity, and its status.</summary>
    public static JsonObject State(GroupState group)
    {
        var active = group.Active.ToArray();
        var state = new JsonObject
        {
            ["name"] = group.Configuration.Name,
            ["activeCapacity"] = active.Length,
            ["pendingCapacity"] = group.Desired - active.Length,
            ["desiredCapacity"] = group.Desired,
            ["paused"] = group.IsPaused,
            ["status"] = $"{group.Status}".ToUpperInvariant(),
            ["active"] = new JsonArray([.. active.Select(server => (JsonNode)new JsonObject { ["id"] = server.Id, ["links"] = new JsonArray() })]),
        };
        if (group.Status == GroupStatus.Error)
            state["errors"] = new JsonArray([.. group.Errors.Select(error => (JsonNode)new JsonObject { ["message"] = error })]);
        if (GroupSize.ProtectedSurplus(group) is > 0 and var surplus)
            state["protectedSurplus"] = surplus;
        if (GroupSize.Mismatch(group) is { } mismatch)
            state["note"] = mismatch;
        return state;
    }

    public static JsonObject Configuration(GroupConfiguration configuration) => new()
    {
        ["name"] = configuration.Name,
        ["cooldown"] = configuration.CooldownSeconds,
        ["minEntities"] = configuration.MinEntities,
        ["maxEntities"] = configuration.MaxEntities,
        ["metadata"] = Texts(configuration.Metadata),
        ["deletionOrder"] = Orders[configuration.Order],
    };

    /// <summary>A launch configuration, as it was written.</summary>
    public static JsonNode Launch(GroupState group) => JsonNode.Parse(group.Launch.Span)!;

    /// <summary>
    /// Serializes a policy. Webhooks are included only if the group is passed, because their URLs derive from its secret.
    /// </summary>
    public static JsonObject Policy(string tenant, Guid groupId, ScalingPolicy policy, GroupState? group = null)
    {
        var path = PolicyPath(tenant, groupId, policy.Id);
        var json = new JsonObject
        {
            ["id"] = $"{policy.Id}",
            ["links"] = Self(path),
            ["name"] = policy.Draft.Name,
            ["type"] = policy.Draft.Type == PolicyType.Schedule ? "schedule" : "webhook",
            ["cooldown"] = Seconds(policy.Draft.CooldownMs),
        };
        Add(json, policy.Draft.Adjustment);
        if (policy.Draft.Schedule is { } schedule)
        {
            json["args"] = schedule.AtMs is { } at
                ? new JsonObject { ["at"] = DateTimeOffset.FromUnixTimeMilliseconds(at).UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.FFF'Z'") }
                : new JsonObject { ["cron"] = schedule.Cron };
        }

        if (group is not null)
        {
            json["webhooks"] = new JsonArray([.. policy.Webhooks.Select(webhook => Webhook(path, group, webhook))]);
            json["webhooks_links"] = Link($"{path}webhooks/", "webhooks");
        }

        return json;
    }

    /// <summary>A webhook, with the URL that executes its policy.</summary>
    public static JsonObject Webhook(string policyPath, GroupState group, Webhook webhook)
    {
        var links = Self($"{policyPath}webhooks/{webhook.Id}/");
        links.Add((JsonNode)new JsonObject
        {
            ["href"] = $"/v1.0/execute/{WebhookRoutes.Version}/{Convert.ToHexStringLower(WebhookCapability.Of(group.Secret.Span, webhook.Id))}/",
            ["rel"] = "capability",
        });
        return new JsonObject { ["id"] = $"{webhook.Id}", ["name"] = webhook.Name, ["metadata"] = Texts(webhook.Metadata), ["links"] = links };
    }

    public static JsonObject Server(GroupServer server) => new()
    {
        ["id"] = server.Id,
        ["created"] = Time(server.CreatedMs),
        ["phase"] = $"{server.Phase}".ToLowerInvariant(),
        ["launchVersion"] = server.LaunchVersion,
        ["protected"] = server.IsProtected,
        ["leaving"] = server.Doom != ServerDoom.None,
    };

    /// <summary>An entry of the group's history, with the request that caused it.</summary>
    public static JsonObject Activity(Activity activity)
    {
        var json = new JsonObject
        {
            ["time"] = Time(activity.AtMs),
            ["kind"] = $"{activity.Kind}",
            ["outcome"] = $"{activity.Outcome}",
            ["requestId"] = $"{activity.RequestId}",
            ["from"] = activity.From,
            ["to"] = activity.To,
        };
        if (activity.Subject != Guid.Empty)
            json["subject"] = $"{activity.Subject}";
        if (activity.Detail.Length > 0)
            json["detail"] = activity.Detail;
        return json;
    }

    public static string GroupPath(string tenant, Guid id) => $"/v1.0/{tenant}/groups/{id}/";

    public static string PolicyPath(string tenant, Guid groupId, Guid id) => $"{GroupPath(tenant, groupId)}policies/{id}/";

    private static void Add(JsonObject json, Adjustment adjustment)
    {
        switch (adjustment)
        {
            case Adjustment.Change change:
                json["change"] = change.Servers;
                break;
            case Adjustment.Percent percent:
                json["changePercent"] = percent.Value;
                break;
            case Adjustment.Exact exact:
                json["desiredCapacity"] = exact.Capacity;
                break;
            case Adjustment.Steps steps:
                json["steps"] = new JsonArray([.. steps.Bounds.Select(step =>
                {
                    var item = new JsonObject();
                    if (double.IsFinite(step.Lower))
                        item["lower"] = step.Lower;
                    if (double.IsFinite(step.Upper))
                        item["upper"] = step.Upper;
                    Add(item, step.By);
                    return (JsonNode)item;
                })]);
                break;
            case Adjustment.TargetTracking tracking:
                json["targetTracking"] = new JsonObject
                {
                    ["target"] = tracking.Target,
                    ["tolerance"] = tracking.Tolerance,
                    ["scaleIn"] = tracking.ScaleIn,
                };
                break;
        }
    }

    private static JsonArray Self(string href) => Link(href, "self");

    private static JsonArray Link(string href, string rel) => [new JsonObject { ["href"] = href, ["rel"] = rel }];

    private static JsonObject Texts(IEnumerable<KeyValuePair<string, string>> texts) =>
        new(texts.Select(text => new KeyValuePair<string, JsonNode?>(text.Key, text.Value)));

    private static JsonNode Seconds(long milliseconds) => milliseconds % 1000 == 0 ? milliseconds / 1000 : milliseconds / 1000m;

    private static string Time(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fff'Z'");
}
