using System.Globalization;
using System.Text.Json;
using ActorDist.Harness.Cloud;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>The cloud's HTTP routes. Invalid requests get 400 and change nothing.</summary>
internal sealed class CloudRoutes(LedgerWriter writer, CloudFaults faults, FaultEffects effects, TimeProvider time)
{
    private const string ClusterHeader = "Cluster-Id";

    private sealed record FenceBody(string Group, long Epoch);

    private sealed record StatusBody(string Status);

    private long _calls;

    public void Map(WebApplication app)
    {
        app.Use(next => context =>
        {
            Interlocked.Increment(ref _calls);
            return next(context);
        });
        app.MapPost("/v1/servers", CreateAsync);
        app.MapGet("/v1/servers", ListAsync);
        app.MapGet("/v1/servers/{id}", context => ExecuteAsync(context, ledger =>
            Query(context, "group") is { Length: > 0 } group ? ledger.Show(Id(context), group) : ledger.Show(Id(context))));
        app.MapDelete("/v1/servers/{id}", context =>
            FencedAsync(context, "delete", (_, group, epoch, trouble) => effects.Delete(group, Id(context), epoch, trouble)));
        app.MapPost("/v1/servers/{id}/disown", context =>
            FencedAsync(context, "disown", (ledger, group, epoch, _) => ledger.Disown(group, Id(context), epoch)));
        app.MapPost("/v1/servers/{id}/adopt", context =>
            FencedAsync(context, "adopt", (ledger, group, epoch, _) => ledger.Adopt(group, Id(context), epoch)));
        app.MapGet("/v1/inventory", InventoryAsync);
        app.MapGet("/v1/load-balancers/{balancer}", context => ExecuteAsync(context, ledger => ledger.Nodes(Balancer(context))));
        app.MapPut("/v1/load-balancers/{balancer}/nodes/{id}", PutNodeAsync);
        app.MapDelete("/v1/load-balancers/{balancer}/nodes/{id}", context =>
            FencedAsync(context, "detach", (ledger, group, epoch, _) => ledger.RemoveNode(group, Id(context), epoch, Balancer(context))));
        app.MapPut("/v1/fence", FenceAsync);
        app.MapPut("/v1/owner", TakeOverAsync);
        app.MapGet("/v1/ledger", ReadAsync);
        app.MapGet("/v1/totals", context => ExecuteAsync(context, ledger => ledger.Totals(Volatile.Read(ref _calls))));
        app.MapGet("/v1/operator/servers", context => ExecuteAsync(context, ledger => ledger.Inventory(marker: "", CloudLimits.Page)));
        app.MapGet("/v1/operator/real-servers", context => ExecuteAsync(context, ledger => ledger.RealServers()));
        app.MapGet("/v1/operator/group-servers", context => ExecuteAsync(context, ledger =>
            new CloudReply(StatusCodes.Status200OK, ledger.List(Query(context, "group"), marker: null, CloudLimits.Page))));
        app.MapPost("/v1/operator/finish-builds", context => ExecuteAsync(context, ledger => ledger.FinishBuilds()));
        app.MapDelete("/v1/operator/servers/{id}", context => ExecuteAsync(context, ledger => ledger.DeleteByOperator(Id(context))));
        app.MapPut("/v1/operator/servers/{id}/status", SetStatusAsync);
        app.MapPut("/v1/operator/load-balancers/{balancer}/nodes/{id}", PutNodeByOperatorAsync);
        app.MapDelete("/v1/operator/load-balancers/{balancer}/nodes/{id}", context =>
            ExecuteAsync(context, ledger => ledger.RemoveNodeByOperator(Id(context), Balancer(context))));
        app.MapGet("/v1/faults", context => AnswerAsync(context, Faults()));
        app.MapPost("/v1/faults", AddFaultAsync);
        app.MapDelete("/v1/faults", context =>
        {
            faults.Clear();
            return AnswerAsync(context, Faults());
        });
    }

    private async Task CreateAsync(HttpContext context)
    {
        if (await BodyAsync<NewServer>(context) is { } body
            && await InOrderAsync(context, Text("group", body.Group) ?? Text("name", body.Name) ?? Text("token", body.Token) ?? Text("label", body.Label)
                ?? Epoch(body.Epoch)
                ?? (body.Launch.Length > CloudLimits.Launch ? $"launch has {body.Launch.Length} characters; the limit is {CloudLimits.Launch}." : null)))
        {
            await DoAsync(context, "create", body.Group, (_, trouble) => effects.Create(body, trouble));
        }
    }

    private async Task FenceAsync(HttpContext context)
    {
        if (await BodyAsync<FenceBody>(context) is { } body && await InOrderAsync(context, Text("group", body.Group) ?? Epoch(body.Epoch)))
        {
            await DoAsync(context, "fence", body.Group, (ledger, _) => ledger.Fence(body.Group, body.Epoch));
        }
    }

    private async Task TakeOverAsync(HttpContext context)
    {
        if (await BodyAsync<FenceBody>(context) is { } body
            && await InOrderAsync(context, Text("group", body.Group) ?? Epoch(body.Epoch) ?? Text(ClusterHeader, Cluster(context))))
        {
            await ExecuteAsync(context, ledger => ledger.TakeOver(Cluster(context), body.Group, body.Epoch));
        }
    }

    private async Task ListAsync(HttpContext context)
    {
        var (group, limit) = (Query(context, "group"), Number(context, "limit", CloudLimits.Page));
        if (await InOrderAsync(context, Text("group", group) ?? Range("limit", limit, 1, CloudLimits.Page)))
        {
            await DoAsync(context, "list", group, (_, trouble) =>
                effects.List(group, context.Request.Query["marker"], (int)limit!, trouble));
        }
    }

    private async Task InventoryAsync(HttpContext context)
    {
        var limit = Number(context, "limit", CloudLimits.Page);
        if (await InOrderAsync(context, Range("limit", limit, 1, CloudLimits.Page)))
        {
            await DoAsync(context, "list", group: "", (ledger, trouble) =>
                ledger.Inventory(Query(context, "marker"), Math.Min((int)limit!, trouble.Page ?? CloudLimits.Page)));
        }
    }

    private async Task FencedAsync(HttpContext context, string operation, Func<CloudLedger, string, long, Trouble, CloudReply> work)
    {
        var (group, epoch) = (Query(context, "group"), Number(context, "epoch", null));
        if (await InOrderAsync(context, Text("group", group) ?? Range("epoch", epoch, 1, long.MaxValue)))
        {
            await DoAsync(context, operation, group, (ledger, trouble) => work(ledger, group, epoch!.Value, trouble));
        }
    }

    private async Task PutNodeAsync(HttpContext context)
    {
        var (port, condition) = (Number(context, "port", null), Query(context, "condition"));
        if (await InOrderAsync(
            context,
            NodeError(context, port) ?? (condition is "ENABLED" or "DRAINING" ? null : $"condition must be ENABLED or DRAINING; it is '{condition}'.")))
        {
            await FencedAsync(
                context,
                condition is "ENABLED" ? "attach" : "drain",
                (ledger, group, epoch, _) => ledger.PutNode(group, Id(context), epoch, Balancer(context), (int)port!, condition));
        }
    }

    private async Task PutNodeByOperatorAsync(HttpContext context)
    {
        var (port, connections) = (Number(context, "port", null), Number(context, "connections", 0));
        if (await InOrderAsync(context, NodeError(context, port) ?? Range("connections", connections, 0, int.MaxValue)))
        {
            await ExecuteAsync(context, ledger => ledger.PutNodeByOperator(Id(context), Balancer(context), (int)port!, (int)connections!));
        }
    }

    private static string? NodeError(HttpContext context, long? port) =>
        Text("load balancer", Balancer(context)) ?? Text("server", Id(context)) ?? Range("port", port, 1, ushort.MaxValue);

    private async Task ReadAsync(HttpContext context)
    {
        var (after, limit) = (Number(context, "after", 0), Number(context, "limit", CloudLimits.LedgerPage));
        if (await InOrderAsync(context, Range("after", after, 0, long.MaxValue) ?? Range("limit", limit, 1, CloudLimits.LedgerPage)))
        {
            string? group = context.Request.Query["group"];
            await ExecuteAsync(context, ledger => ledger.Read(group, after!.Value, (int)limit!));
        }
    }

    private async Task SetStatusAsync(HttpContext context)
    {
        if (await BodyAsync<StatusBody>(context) is { } body && await InOrderAsync(context, Text("status", body.Status)))
        {
            await ExecuteAsync(context, _ => effects.SetStatus(Id(context), body.Status));
        }
    }

    private async Task AddFaultAsync(HttpContext context)
    {
        if (await BodyAsync<CloudFault>(context) is { } fault && await InOrderAsync(context, fault.Validate()))
        {
            await AnswerAsync(context, faults.Add(fault)
                ? Faults()
                : CloudReply.Error(
                    StatusCodes.Status422UnprocessableEntity, "FaultsOverLimitError", $"{CloudFault.MaxFaults} faults are on, which is the limit."));
        }
    }

    private CloudReply Faults() => new(StatusCodes.Status200OK, new { faults = faults.Active });

    /// <summary>Executes a call with injected faults: first any delay, then rejections, then failed or lost replies.</summary>
    private async Task DoAsync(HttpContext context, string operation, string group, Func<CloudLedger, Trouble, CloudReply> work)
    {
        var trouble = faults.Meet(operation, group);
        if (trouble.Delay > TimeSpan.Zero)
        {
            // Not cancellable: a delayed request must take effect even if its caller has disconnected.
            await Task.Delay(trouble.Delay, time, CancellationToken.None);
        }

        if (trouble.Throttled is { } pause)
        {
            context.Response.Headers.RetryAfter = ((int)Math.Ceiling(pause.TotalSeconds)).ToString(CultureInfo.InvariantCulture);
            await AnswerAsync(context, CloudReply.Error(StatusCodes.Status429TooManyRequests, "OverLimitError", "Too many calls; nothing was done."));
            return;
        }

        if (trouble.Refused is { } status)
        {
            await ExecuteAsync(context, ledger =>
            {
                if (operation is "delete" or "disown" or "drain" or "detach" && context.Request.RouteValues["id"] is string id)
                    ledger.RecordFault(group, id, "refused");
                return CloudReply.Error(status, "RefusedError", "Rejected by an injected fault. Nothing was done.");
            });
            return;
        }

        if (trouble.FailBefore)
        {
            await AnswerAsync(context, InternalError());
            return;
        }

        // A caller that names no cluster, such as a person with curl, is not checked.
        var cluster = Cluster(context);
        var reply = await writer.ExecuteAsync(ledger => operation is "list" || cluster.Length == 0
            ? work(ledger, trouble)
            : ledger.ChangeAs(cluster, operation, group, () => work(ledger, trouble)));
        if (trouble.LostReply)
        {
            context.Abort();
            return;
        }

        await AnswerAsync(context, trouble.FailAfter ? InternalError() : reply);
    }

    private async Task ExecuteAsync(HttpContext context, Func<CloudLedger, CloudReply> work) =>
        await AnswerAsync(context, await writer.ExecuteAsync(work));

    private static CloudReply InternalError() => CloudReply.Error(
        StatusCodes.Status500InternalServerError, "InternalError", "Injected server error. The call may have taken effect.");

    private static async Task<T?> BodyAsync<T>(HttpContext context)
        where T : class
    {
        try
        {
            return await JsonSerializer.DeserializeAsync<T>(context.Request.Body, CloudClient.Format, context.RequestAborted)
                ?? throw new JsonException("the body is null.");
        }
        catch (JsonException e)
        {
            await AnswerAsync(context, CloudReply.Error(StatusCodes.Status400BadRequest, "InvalidJsonError", e.Message));
        }
        catch (BadHttpRequestException e)
        {
            await AnswerAsync(context, CloudReply.Error(e.StatusCode, "InvalidBodyError", e.Message));
        }

        return null;
    }

    private static async Task<bool> InOrderAsync(HttpContext context, string? error)
    {
        if (error is not null)
        {
            await AnswerAsync(context, CloudReply.Error(StatusCodes.Status400BadRequest, "ValidationError", error));
        }

        return error is null;
    }

    private static async Task AnswerAsync(HttpContext context, CloudReply reply)
    {
        context.Response.StatusCode = reply.StatusCode;
        if (reply.Body is not null)
        {
            context.Response.ContentType = "application/json";
            var body = JsonSerializer.SerializeToUtf8Bytes(reply.Body, CloudClient.Format);
            context.Response.ContentLength = body.Length;
            await context.Response.Body.WriteAsync(body, context.RequestAborted);
        }
    }

    private static string Id(HttpContext context) => (string)context.Request.RouteValues["id"]!;

    private static string Cluster(HttpContext context) => context.Request.Headers[ClusterHeader].ToString();

    private static string Balancer(HttpContext context) => (string)context.Request.RouteValues["balancer"]!;

    private static string Query(HttpContext context, string name) => context.Request.Query[name].ToString();

    /// <summary>Parses a numeric query parameter. A malformed value yields null, which <see cref="Range"/> rejects.</summary>
    private static long? Number(HttpContext context, string name, long? otherwise) =>
        !context.Request.Query.TryGetValue(name, out var text) ? otherwise : long.TryParse(text, out var number) ? number : null;

    private static string? Text(string name, string value) =>
        value.Length is 0 or > CloudLimits.Text ? $"{name} must have 1 to {CloudLimits.Text} characters; it has {value.Length}." : null;

    private static string? Epoch(long epoch) => Range("epoch", epoch, 1, long.MaxValue);

    private static string? Range(string name, long? value, long least, long most) =>
        value < least || value > most || value is null ? $"{name} must be {least} to {most}." : null;
}
