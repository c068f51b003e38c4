using System.Text.Json.Nodes;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using static ActorDist.Node.Capabilities.Autoscale.AutoscaleRoutes;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>The routes for groups, their configuration and their history.</summary>
internal static class GroupRoutes
{
    public static void Map(ServedRoutes routes)
    {
        routes.Map("GET", Groups, ListAsync);
        routes.Map("POST", Groups, RepeatRule.NeedsKey, CreateAsync);
        routes.Map("GET", Group, ShowAsync);
        routes.Map("DELETE", Group, RepeatRule.Harmless, DeleteAsync);
        routes.Map("GET", Group + "/state", async (http, groups) =>
            await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject { ["group"] = DefinitionJson.State(await ReadAsync(http, groups)) }));
        routes.Map("GET", Group + "/config", async (http, groups) => await OtterAnswer.WriteAsync(
            http, StatusCodes.Status200OK, new JsonObject { ["groupConfiguration"] = DefinitionJson.Configuration((await ReadAsync(http, groups)).Configuration) }));
        routes.Map("PUT", Group + "/config", RepeatRule.Harmless, async (http, groups) =>
        {
            var configuration = DefinitionReader.Configuration(await DefinitionReader.BodyAsync(http.Request), isNew: false);
            await DecideAsync(http, groups, stamp => new GroupCommand.Configure(stamp, configuration));
            NoContent(http);
        });
        routes.Map("GET", Group + "/launch", async (http, groups) => await OtterAnswer.WriteAsync(
            http, StatusCodes.Status200OK, new JsonObject { ["launchConfiguration"] = DefinitionJson.Launch(await ReadAsync(http, groups)) }));
        routes.Map("PUT", Group + "/launch", RepeatRule.Harmless, async (http, groups) =>
        {
            var launch = DefinitionReader.Launch(await DefinitionReader.BodyAsync(http.Request));
            await CheckLaunchAsync(http, launch);
            await DecideAsync(http, groups, stamp => new GroupCommand.SetLaunch(stamp, launch));
            NoContent(http);
        });
        routes.Map("POST", Group + "/pause", RepeatRule.Harmless, (http, groups) =>
            ChangeAsync(http, groups, stamp => new GroupCommand.Pause(stamp)));
        routes.Map("POST", Group + "/resume", RepeatRule.Harmless, (http, groups) =>
            ChangeAsync(http, groups, stamp => new GroupCommand.Resume(stamp)));
        routes.Map("POST", Group + "/converge", RepeatRule.Harmless, (http, groups) =>
            ChangeAsync(http, groups, stamp => new GroupCommand.Converge(stamp)));
        routes.Map("POST", Scale, RepeatRule.NeedsKey, async (http, groups) =>
        {
            var change = DefinitionReader.Scale(await DefinitionReader.BodyAsync(http.Request));
            var name = (string?)http.Items[ServedRoutes.GroupName];
            await DecideAsync(http, groups, stamp => new GroupCommand.Scale(stamp, change) { ExpectedName = name });
            await OtterAnswer.WriteAsync(http, StatusCodes.Status202Accepted, new JsonObject());
        });
        routes.Map("GET", Group + "/history", async (http, groups) =>
        {
            Activity[] all = [.. (await ReadAsync(http, groups)).History.Activities.Reverse()];
            var (page, links) = Paging.Of(http, all, activity => $"{activity.RequestId}.{activity.Kind}", isLog: true);
            await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
            {
                ["activities"] = new JsonArray([.. page.Select(DefinitionJson.Activity)]),
                ["activities_links"] = links,
            });
        });
        routes.Map("GET", Group + "/explain", ExplainAsync);
        routes.Map("GET", "/v1.0/{tenant}/limits", LimitsAsync);
    }

    private static Task CheckLaunchAsync(HttpContext http, byte[] launch) =>
        http.RequestServices.GetService<LaunchReader>()?.CheckAsync(launch, RegisterHeaders.IdempotencyKey(http.Request))
        ?? Task.CompletedTask;

    private static async Task ChangeAsync(HttpContext http, ScalingGroups groups, Func<CommandStamp, GroupCommand> command)
    {
        await DecideAsync(http, groups, command);
        NoContent(http);
    }

    private static async Task ListAsync(HttpContext http, ScalingGroups groups)
    {
        var (page, links) = Paging.Of(http, await groups.ListAsync(Tenant(http)), name => $"{IdOf(name)}");
        var listed = new JsonArray();
        foreach (var name in page)
        {
            // Skip a listed group that is still being created or has been deleted since.
            if (await groups.ReadAsync(name) is { } group)
            {
                listed.Add((JsonNode)new JsonObject
                {
                    ["id"] = $"{IdOf(name)}",
                    ["links"] = new JsonArray(new JsonObject { ["href"] = DefinitionJson.GroupPath(Tenant(http), IdOf(name)), ["rel"] = "self" }),
                    ["state"] = DefinitionJson.State(group),
                });
            }
        }

        await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject { ["groups"] = listed, ["groups_links"] = links });
    }

    private static async Task CreateAsync(HttpContext http, ScalingGroups groups)
    {
        var (configuration, launch, policies) = DefinitionReader.Group(await DefinitionReader.BodyAsync(http.Request));
        await PolicyRoutes.DemandFutureAsync(http, groups, policies);
        await CheckLaunchAsync(http, launch);
        var answer = await groups.CreateAsync(Tenant(http), RegisterHeaders.IdempotencyKey(http.Request), configuration, launch, policies);

        // A retry must get the original response, so rebuild the group's initial state. A group in old data may have no
        // idempotency record, so return its current state.
        var group = answer.Reply?.Outcome == GroupOutcome.GroupExists
            ? await groups.ReadAsync(answer.Group) ?? throw OtterRefusalException.NoSuchGroup()
            : GroupState.Of(new GroupCommand.Create(CommandStamp.Of(0, Decided(http, answer).RequestId), default, configuration, launch, policies));
        OtterAnswer.Locate(http, DefinitionJson.GroupPath(Tenant(http), IdOf(answer.Group)));
        await OtterAnswer.WriteAsync(
            http,
            StatusCodes.Status201Created,
            new JsonObject { ["group"] = DefinitionJson.Manifest(Tenant(http), IdOf(answer.Group), group, withWebhooks: false) });
    }

    private static async Task ShowAsync(HttpContext http, ScalingGroups groups)
    {
        var withWebhooks = WithWebhooks(http);
        await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
        {
            ["group"] = DefinitionJson.Manifest(Tenant(http), Id(http, "groupId"), await ReadAsync(http, groups), withWebhooks),
        });
    }

    private static async Task DeleteAsync(HttpContext http, ScalingGroups groups)
    {
        var force = Flag(http, "force");
        try
        {
            await DecideAsync(http, groups, stamp => new GroupCommand.Delete(stamp, force));
        }
        catch (OtterRefusalException refused) when (refused.Type is "GroupNotEmptyError")
        {
            if (await groups.ProtectionNoteAsync(Name(http)) is not { } protection)
                throw;
            var details = $"{protection}. Remove the protection and set minEntities and maxEntities to 0 first, or add ?force=true.";
            await OtterError.WriteAsync(http, refused.Status, refused.Type, refused.Message, details);
            return;
        }

        NoContent(http);
    }

    /// <summary>Returns the steps that reconciliation would take now, without running them.</summary>
    private static async Task ExplainAsync(HttpContext http, ScalingGroups groups)
    {
        var group = await ReadAsync(http, groups);
        var explained = await http.RequestServices.GetRequiredService<ConvergenceExplainer>().ExplainAsync(Name(http), group, http.RequestAborted);
        await OtterAnswer.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
        {
            ["desiredCapacity"] = group.Desired,
            ["paused"] = group.IsPaused,
            ["dirty"] = group.IsDirty,
            ["servers"] = explained.Servers,
            ["steps"] = new JsonArray([.. explained.Steps.Select(step => (JsonNode)JsonValue.Create(step))]),
            ["postponed"] = explained.Postponed,
            ["waiting"] = explained.Waiting,
            ["note"] = explained.Note,
        });
    }

    private static Task LimitsAsync(HttpContext http, ScalingGroups groups)
    {
        _ = Tenant(http);
        return OtterAnswer.WriteLimitsAsync(http);
    }

    private static Guid IdOf(string name) => Guid.Parse(name.AsSpan(name.IndexOf('/', StringComparison.Ordinal) + 1));
}
