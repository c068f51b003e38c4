using System.Globalization;
using System.Text.Json;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Node.Http;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Parses configurations, policies and webhooks according to Otter's JSON schemas. Unknown fields are rejected.</summary>
internal static class DefinitionReader
{
    /// <summary>The maximum body size in bytes.</summary>
    public const int MaxBody = 128 * 1024;

    private static readonly string[] UnclearSteps = ["change", "changePercent", "desiredCapacity"];

    /// <summary>Reads the body.</summary>
    /// <exception cref="OtterRefusalException">The body is not valid JSON.</exception>
    /// <exception cref="RefusedRequestException">The body is too large.</exception>
    public static async Task<JsonElement> BodyAsync(HttpRequest request)
    {
        try
        {
            return await JsonBody.ReadAsync(request, MaxBody) ?? throw new JsonException("it is empty.");
        }
        catch (JsonException e)
        {
            throw new OtterRefusalException(StatusCodes.Status400BadRequest, "InvalidJsonError", $"The body is not JSON: {e.Message}");
        }
    }

    /// <summary>Parses a request to create a group.</summary>
    public static (GroupConfiguration Configuration, byte[] Launch, IReadOnlyList<PolicyDraft> Policies) Group(JsonElement body)
    {
        var group = StrictObject.Of(body, "the body");
        var configuration = Configuration(group.Required("groupConfiguration"), isNew: true);
        var launch = Launch(group.Required("launchConfiguration"));
        var policies = group.Has("scalingPolicies") ? Policies(group.Required("scalingPolicies")) : [];
        _ = group.Optional("scalingPolicies");
        group.End();
        return (configuration, launch, policies);
    }

    /// <summary>Parses a <c>groupConfiguration</c>. For a new group, <c>maxEntities</c> and <c>metadata</c> are optional.</summary>
    public static GroupConfiguration Configuration(JsonElement element, bool isNew)
    {
        var body = StrictObject.Of(element, "groupConfiguration");
        var name = body.Text("name", GroupLimits.MaxText);
        var cooldown = body.Integer("cooldown", 0, GroupLimits.MaxCooldownSeconds);
        var least = body.Integer("minEntities", 0, GroupLimits.MaxEntities);
        var most = (isNew ? body.Optional("maxEntities") : body.Required("maxEntities")) is { ValueKind: not JsonValueKind.Null }
            ? body.Integer("maxEntities", 0, GroupLimits.MaxEntities)
            : GroupLimits.MaxEntities;
        var metadata = isNew && body.Optional("metadata") is null ? [] : body.Texts("metadata", GroupLimits.MaxMetadata, GroupLimits.MaxText);
        var order = body.Optional("deletionOrder") is null ? DeletionOrder.OldestFirst : DefinitionJson.Orders
            .FirstOrDefault(known => string.Equals(known.Value, body.Required("deletionOrder").ToString(), StringComparison.Ordinal)) is { Value: not null } found
                ? found.Key
                : throw body.Wrong("deletionOrder", $"one of {string.Join(", ", DefinitionJson.Orders.Values)}");
        body.End();
        return least <= most
            ? new GroupConfiguration(name, cooldown, least, most, order, metadata)
            : throw new OtterRefusalException(
                StatusCodes.Status400BadRequest, "InvalidMinEntities", $"minEntities ({least}) must not exceed maxEntities ({most}).");
    }

    /// <summary>Validates a <c>launchConfiguration</c> and returns the JSON to store.</summary>
    public static byte[] Launch(JsonElement element)
    {
        var body = StrictObject.Of(element, "launchConfiguration");
        var type = body.Text("type", GroupLimits.MaxText);
        var args = body.Object("args");
        body.End();
        if (!string.Equals(type, "launch_server", StringComparison.Ordinal))
            throw InvalidLaunch($"launchConfiguration.type must be launch_server, the only supported type; it is '{type}'.");
        var server = args.Object("server");
        _ = server.Text("flavorRef", GroupLimits.MaxText);
        CheckBalancing(args);
        args.End();
        var stored = LaunchJson.Of(element);
        return stored.Length <= GroupLimits.MaxLaunchBytes
            ? stored
            : throw InvalidLaunch($"launchConfiguration has {stored.Length} bytes; the limit is {GroupLimits.MaxLaunchBytes}.");
    }

    private static void CheckBalancing(StrictObject args)
    {
        const string Path = "launchConfiguration.args.loadBalancers";
        if (args.Has("draining_timeout"))
            _ = args.Integer("draining_timeout", LoadBalancing.MinDrainingSeconds, LoadBalancing.MaxDrainingSeconds);
        if (args.Optional("loadBalancers") is not { } list)
            return;
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (i, item) in StrictObject.Items(list, Path, LoadBalancing.MaxBalancers).Index())
        {
            var balancer = StrictObject.Of(item, $"{Path}[{i}]");
            // Check the type first, because the other types have other fields.
            if (balancer.Has("type") && balancer.Text("type", GroupLimits.MaxText) is not "CloudLoadBalancer")
                throw balancer.Wrong("type", "CloudLoadBalancer, the only supported type");
            // Otter uses numeric IDs. Other clouds use strings.
            var id = balancer.Required("loadBalancerId") is { ValueKind: JsonValueKind.String or JsonValueKind.Number } named ? named.ToString() : "";
            if (!LoadBalancing.IsId(id))
                throw balancer.Wrong("loadBalancerId", $"1 to {LoadBalancing.MaxId} letters, digits, dots, hyphens and underscores");
            _ = balancer.Integer("port", 1, ushort.MaxValue);
            balancer.End();
            if (!seen.Add(id))
                throw InvalidLaunch($"{Path}: load balancer {id} is listed twice.");
        }
    }

    public static IReadOnlyList<PolicyDraft> Policies(JsonElement element)
    {
        var items = element.ValueKind == JsonValueKind.Array ? element.GetArrayLength() : 0;
        return items <= GroupLimits.MaxPolicies
            ? [.. StrictObject.Items(element, "scalingPolicies", GroupLimits.MaxPolicies).Select((policy, i) => Policy(policy, $"scalingPolicies[{i}]"))]
            : throw OtterRefusalException.Of(GroupOutcome.TooManyPolicies);
    }

    public static PolicyDraft Policy(JsonElement element, string path)
    {
        var body = StrictObject.Of(element, path);
        var name = body.Text("name", GroupLimits.MaxText);
        var cooldown = (long)(body.Number("cooldown", 0, GroupLimits.MaxCooldownSeconds) * 1000);
        var type = body.Text("type", GroupLimits.MaxText);
        var adjustment = Adjustment(body, path, ["steps", "targetTracking"]);
        PolicySchedule? schedule = null;
        switch (type)
        {
            case "webhook":
                break;
            case "schedule":
                schedule = Schedule(body.Object("args"));
                break;
            case "cloud_monitoring":
                throw OtterRefusalException.Validation($"{path}.type: cloud_monitoring policy disabled");
            default:
                throw body.Wrong("type", "webhook or schedule");
        }

        body.End();
        return schedule is null || !adjustment.NeedsMetric
            ? new PolicyDraft(name, cooldown, schedule is null ? PolicyType.Webhook : PolicyType.Schedule, adjustment, schedule)
            : throw OtterRefusalException.Validation($"{path}: a schedule has no metric, so it cannot use steps or target tracking.");
    }

    /// <summary>The body of a request to scale: <c>{"change": -2}</c>.</summary>
    public static int Scale(JsonElement element)
    {
        var body = StrictObject.Of(element, "the body");
        var change = body.Integer("change", -GroupLimits.MaxEntities, GroupLimits.MaxEntities);
        body.End();
        return change != 0 ? change : throw body.Wrong("change", $"a whole number from -{GroupLimits.MaxEntities} to {GroupLimits.MaxEntities} and not 0");
    }

    public static IReadOnlyList<WebhookDraft> Webhooks(JsonElement element)
    {
        var items = element.ValueKind == JsonValueKind.Array ? element.GetArrayLength() : 0;
        return items <= GroupLimits.MaxWebhooks
            ? [.. StrictObject.Items(element, "the body", GroupLimits.MaxWebhooks).Select((webhook, i) => Webhook(webhook, $"[{i}]", isNew: true))]
            : throw OtterRefusalException.Of(GroupOutcome.TooManyWebhooks);
    }

    public static WebhookDraft Webhook(JsonElement element, string path, bool isNew)
    {
        var body = StrictObject.Of(element, path);
        var name = body.Text("name", GroupLimits.MaxText);
        var metadata = isNew && body.Optional("metadata") is null ? [] : body.Texts("metadata", GroupLimits.MaxMetadata, GroupLimits.MaxText);
        body.End();
        return new WebhookDraft(name, metadata);
    }

    /// <summary>Reads the <c>metric</c> query parameter. Returns NaN if it is absent.</summary>
    public static double Metric(HttpRequest request) => request.Query["metric"] switch
    {
        [] => double.NaN,
        [{ } text] when MetricText.TryParse(text, out var metric) => metric,
        var other => throw OtterRefusalException.Query(MetricText.Error($"{other}")),
    };

    private static Adjustment Adjustment(StrictObject body, string path, string[] also)
    {
        string[] given = [.. UnclearSteps.Concat(also).Where(body.Has)];
        if (given is not [var what])
            throw OtterRefusalException.Validation($"{path} must have exactly one of {string.Join(", ", UnclearSteps.Concat(also))}; it has {given.Length}.");
        switch (what)
        {
            case "change":
                return body.Integer(what, -GroupLimits.MaxEntities, GroupLimits.MaxEntities) is var change && change != 0
                    ? new Adjustment.Change(change)
                    : throw body.Wrong(what, "a whole number other than 0");
            case "changePercent":
                return body.Number(what, -GroupLimits.MaxPercent, GroupLimits.MaxPercent) is var percent && percent != 0
                    ? new Adjustment.Percent(percent)
                    : throw body.Wrong(what, "a number other than 0");
            case "desiredCapacity":
                return new Adjustment.Exact(body.Integer(what, 0, int.MaxValue));
            case "steps":
                return Steps(body.List(what, GroupLimits.MaxSteps), $"{path}.steps");
            default:
                var tracking = body.Object(what);
                var read = new Adjustment.TargetTracking(
                    (double)tracking.Number("target", 0.000_001m, 1_000_000_000),
                    tracking.Has("tolerance") ? (double)tracking.Number("tolerance", 0, 1) : 0.1,
                    !tracking.Has("scaleIn") || tracking.Flag("scaleIn"));
                tracking.End();
                return read;
        }
    }

    private static Adjustment Steps(IReadOnlyList<JsonElement> items, string path)
    {
        var steps = new List<Adjustment.Step>();
        foreach (var (i, item) in items.Index())
        {
            var body = StrictObject.Of(item, $"{path}[{i}]");
            var lower = body.Has("lower") ? (double)body.Number("lower", decimal.MinValue, decimal.MaxValue) : double.NegativeInfinity;
            var upper = body.Has("upper") ? (double)body.Number("upper", decimal.MinValue, decimal.MaxValue) : double.PositiveInfinity;
            var by = Adjustment(body, $"{path}[{i}]", []);
            body.End();
            if (lower >= upper || (steps.Count > 0 && lower < steps[^1].Upper))
                throw OtterRefusalException.Validation(
                    $"{path}[{i}] must not overlap or precede the previous step, and must end after it begins.");
            steps.Add(new Adjustment.Step(lower, upper, by));
        }

        return steps.Count > 0 ? new Adjustment.Steps(steps) : throw OtterRefusalException.Validation($"{path} must have at least one step.");
    }

    private static PolicySchedule Schedule(StrictObject args)
    {
        if (args.Has("at") == args.Has("cron"))
            throw OtterRefusalException.Validation("args of a schedule must have exactly one of at and cron.");
        var schedule = args.Has("cron") ? new PolicySchedule(null, Cron(args)) : new PolicySchedule(At(args), null);
        args.End();
        return schedule;
    }

    private static string Cron(StrictObject args)
    {
        var cron = args.Text("cron", GroupLimits.MaxText);
        return ScheduleClock.IsCron(cron)
            ? cron
            : throw OtterRefusalException.Validation($"args.cron must have five fields, such as '0 3 * * *' (no seconds, no keywords); it is '{cron}'.");
    }

    private static long At(StrictObject args)
    {
        var text = args.Text("at", GroupLimits.MaxText);

        // RFC 3339 allows lower case, and offsets beyond the 14 hours of DateTimeOffset.
        var (utc, offset) = (text.ToUpperInvariant(), TimeSpan.Zero);
        if (utc is [.. var local, ('+' or '-') and var sign, _, _, ':', _, _]
            && TimeSpan.TryParseExact(utc[^5..], @"hh\:mm", CultureInfo.InvariantCulture, out var ahead))
        {
            (utc, offset) = ($"{local}Z", sign == '+' ? ahead : -ahead);
        }

        if (!utc.EndsWith('Z') || !utc.Contains('T', StringComparison.Ordinal)
            || !DateTimeOffset.TryParse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            || at - DateTimeOffset.MinValue < offset || DateTimeOffset.MaxValue - at < -offset)
        {
            throw OtterRefusalException.Validation(
                $"args.at must be an RFC 3339 time, such as 2030-01-31T03:00:00Z or 2030-01-31T04:00:00+01:00; it is '{text}'.");
        }

        return (at - offset).ToUnixTimeMilliseconds();
    }

    public static OtterRefusalException InvalidLaunch(string message) =>
        new(StatusCodes.Status400BadRequest, "InvalidLaunchConfiguration", message);
}
