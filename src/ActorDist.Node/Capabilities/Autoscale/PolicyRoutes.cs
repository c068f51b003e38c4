using System.Text.Json.Nodes;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Node.Http;
using static ActorDist.Node.Capabilities.Autoscale.AutoscaleRoutes;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>The policies of a group.</summary>
internal static class PolicyRoutes
{
    /// <summary>A group's policies.</summary>
    public const string Policies = Group + "/policies";

    /// <summary>One policy.</summary>
    public const string Policy = Policies + "/{policyId}";

    public static void Map(ServedRoutes routes)
    {
        routes.Map("GET", Policies, ListAsync);
        routes.Map("POST", Policies, RepeatRule.NeedsKey, AddAsync);
        routes.Map("GET", Policy, async (http, groups) =>
        {
            var group = await ReadAsync(http, groups);
            await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
            {
                ["policy"] = DefinitionJson.Policy(Tenant(http), Id(http, "groupId"), PolicyOf(http, group), WithWebhooks(http) ? group : null),
            });
        });
        routes.Map("PUT", Policy, RepeatRule.Harmless, async (http, groups) =>
        {
            var draft = DefinitionReader.Policy(await DefinitionReader.BodyAsync(http.Request), "the body");
            await DemandFutureAsync(http, groups, [draft]);
            await DecideAsync(http, groups, stamp => new GroupCommand.PutPolicy(stamp, Id(http, "policyId"), draft));
            NoContent(http);
        });
        routes.Map("DELETE", Policy, RepeatRule.Harmless, async (http, groups) =>
        {
            await DecideAsync(http, groups, stamp => new GroupCommand.DeletePolicy(stamp, Id(http, "policyId")));
            NoContent(http);
        });
        routes.Map("POST", Policy + "/execute", RepeatRule.Cooldown, async (http, groups) =>
        {
            var metric = DefinitionReader.Metric(http.Request);
            await DecideAsync(http, groups, stamp => new GroupCommand.Execute(stamp, Id(http, "policyId"), metric));
            await OtterAnswer.WriteAsync(http, StatusCodes.Status202Accepted, new JsonObject());
        });
    }

    /// <summary>Finds the policy in the request path.</summary>
    /// <exception cref="OtterRefusalException">The policy does not exist.</exception>
    public static ScalingPolicy PolicyOf(HttpContext http, GroupState group) =>
        group.Policy(Id(http, "policyId")) ?? throw OtterRefusalException.NoSuchPolicy();

    /// <summary>Rejects policies scheduled in the past. For a retry, the time of the first attempt counts.</summary>
    public static async Task DemandFutureAsync(HttpContext http, ScalingGroups groups, IReadOnlyList<PolicyDraft> policies)
    {
        if (policies.Min(policy => policy.Schedule?.AtMs) is not { } earliest)
            return;
        var at = DateTimeOffset.FromUnixTimeMilliseconds(earliest);
        if (!await groups.ComesBeforeAsync(Tenant(http), at, RegisterHeaders.IdempotencyKey(http.Request)))
            throw OtterRefusalException.Validation(FormattableString.Invariant($"args.at must be in the future; it is '{at:s}Z'."));
    }

    private static async Task ListAsync(HttpContext http, ScalingGroups groups)
    {
        var group = await ReadAsync(http, groups);
        var (page, links) = Paging.Of(http, group.Policies, policy => $"{policy.Id}");
        await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
        {
            ["policies"] = new JsonArray([.. page.Select(policy => DefinitionJson.Policy(Tenant(http), Id(http, "groupId"), policy))]),
            ["policies_links"] = links,
        });
    }

    private static async Task AddAsync(HttpContext http, ScalingGroups groups)
    {
        var drafts = DefinitionReader.Policies(await DefinitionReader.BodyAsync(http.Request));
        await DemandFutureAsync(http, groups, drafts);
        var reply = await DecideAsync(http, groups, stamp => new GroupCommand.AddPolicies(stamp, drafts));
        var added = ScalingPolicy.Of(drafts, CommandStamp.Of(0, reply.RequestId));
        OtterAnswer.Locate(http, DefinitionJson.GroupPath(Tenant(http), Id(http, "groupId")) + "policies/");
        await OtterAnswer.WriteAsync(http, StatusCodes.Status201Created, new JsonObject
        {
            ["policies"] = new JsonArray([.. added.Select(policy => DefinitionJson.Policy(Tenant(http), Id(http, "groupId"), policy))]),
        });
    }
}
