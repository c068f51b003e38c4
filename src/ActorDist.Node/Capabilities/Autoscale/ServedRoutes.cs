using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Management.Commands;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Maps routes that report errors in Otter's format.</summary>
internal sealed class ServedRoutes(IEndpointRouteBuilder routes)
{
    /// <summary>The <c>HttpContext.Items</c> key for the group name that the path had before it was resolved to an ID.</summary>
    public const string GroupName = "groupName";

    public IEndpointConventionBuilder Map(string method, string path, Func<HttpContext, ScalingGroups, Task> serve) => routes.MapMethods(
        path,
        [method],
        RefusedRequestException.Answered<ScalingGroups>(routes.ServiceProvider, (http, groups) => ServeAsync(http, groups, path, serve)));

    /// <summary>Maps a write.</summary>
    public void Map(string method, string path, RepeatRule repeats, Func<HttpContext, ScalingGroups, Task> serve) =>
        Map(method, path, serve).WithMetadata(repeats);

    private static async Task ServeAsync(HttpContext http, ScalingGroups groups, string path, Func<HttpContext, ScalingGroups, Task> serve)
    {
        http.Response.Headers["X-Response-Id"] = $"{Guid.CreateVersion7()}";
        try
        {
            await ResolveAsync(http.Request, groups, repeatsRequests: path is AutoscaleRoutes.Scale);
            await serve(http, groups);
        }
        catch (AmbiguousNameException ambiguous)
        {
            await OtterError.WriteAsync(http, StatusCodes.Status409Conflict, "AmbiguousName", $"{ambiguous.Message}.");
        }
        catch (OtterRefusalException refused)
        {
            await OtterError.WriteAsync(http, refused.Status, refused.Type, refused.Message);
        }
        catch (RefusedRequestException refused)
        {
            var type = refused.Status == StatusCodes.Status413PayloadTooLarge ? "RequestTooLarge" : "ValidationError";
            await OtterError.WriteAsync(http, refused.Status, type, refused.Message);
        }
        catch (QuorumUnavailableException e)
        {
            await OtterError.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, "ServiceUnavailable", e.Message);
        }
        catch (FormatException e)
        {
            await OtterError.WriteAsync(http, StatusCodes.Status400BadRequest, "ValidationError", e.Message);
        }
        catch (Exception e) when (!http.RequestAborted.IsCancellationRequested && !http.Response.HasStarted)
        {
            var log = http.RequestServices.GetRequiredService<ILogger<ServedRoutes>>();
            log.LogError(e, "{Method} {Path} failed", http.Request.Method, http.Request.Path);
            await OtterError.WriteAsync(
                http, StatusCodes.Status500InternalServerError, "InternalError", "Internal error. See the node's log for the cause.");
        }
    }

    /// <summary>Replaces group, policy and webhook names in the route values with their IDs.</summary>
    private static async Task ResolveAsync(HttpRequest request, ScalingGroups groups, bool repeatsRequests)
    {
        var path = request.RouteValues;
        var group = Text("groupId");
        var policy = Text("policyId");
        var webhook = Text("webhookId");
        if (IsId(group) && IsId(policy) && IsId(webhook))
            return;
        var key = TokenGuard.IsRead(request.Method) ? null : RegisterHeaders.IdempotencyKey(request);
        var tenant = TenantStateMachine.Checked((string)path["tenant"]!);
        var meant = await groups.AddresseeAsync($"{tenant}/{group}", policy, webhook, key);
        if (repeatsRequests && key is not null && meant.Outcome == GroupOutcome.NoSuchGroup)
        {
            // A request with this ID may have been executed before its group gave up the name.
            var requests = new RequestRegisters(request.HttpContext.RequestServices.GetRequiredService<IConsensus>());
            if (await requests.FindGroupAsync(SentKey.Unquoted(key), tenant, group!) is { } bound)
                meant = new Addressee(GroupOutcome.Done, bound);
        }

        request.HttpContext.Items[GroupName] = IsId(group) ? null : group;
        if (meant.Group.Length > 0)
            path["groupId"] = meant.Group[(meant.Group.IndexOf('/', StringComparison.Ordinal) + 1)..];
        if (meant.Policy != Guid.Empty)
            path["policyId"] = $"{meant.Policy}";
        if (meant.Webhook != Guid.Empty)
            path["webhookId"] = $"{meant.Webhook}";
        if (meant.Outcome != GroupOutcome.Done)
            throw OtterRefusalException.Of(meant.Outcome);

        string? Text(string part) => path[part] is string called ? Uri.UnescapeDataString(called) : null;

        static bool IsId(string? called) => called is null || Guid.TryParse(called, out _);
    }
}
