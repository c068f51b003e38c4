using System.Collections.Concurrent;
using ActorDist.Client;
using ActorDist.NodeVerification.Workloads.Scripted;
using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>A tenant with the modelled group and its neighbour, and the HTTP request for each operation on them.</summary>
internal sealed class GroupTenant(Script script)
{
    public static readonly ModelGroup Group =
        new(new Configure("web", Min: 2, Max: 6, Cooldown: 0), Size: 2) { Port = CloudFacts.FirstPort };

    public static readonly ModelGroup Neighbour = new(new Configure("api", Min: 0, Max: 1000, Cooldown: 0), Size: 1);

    private readonly ConcurrentDictionary<string, string> _policyIds = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> _webhooks = new(StringComparer.Ordinal);

    /// <summary>Also the name of the group's load balancer.</summary>
    public string Name => script.Name;

    public string Groups => $"v1.0/{Name}/groups";

    public double Now => script.Now.TotalSeconds;

    /// <summary>A time before its first request, in nanoseconds.</summary>
    public long Began { get; } = script.Place.Run.Now;

    /// <summary>The zero of the run's clock.</summary>
    public DateTimeOffset Origin { get; } = DateTimeOffset.UtcNow - script.Now;

    public string Order { get; } = script.Any("oldest-first", "oldest-launch-first", "newest-first", "newest-first");

    public bool Drains { get; } = script.Any(true, false);

    public string GroupId { get; private set; } = "";

    /// <summary>The neighbour after the request that created it, which also started its cooldown.</summary>
    public ModelGroup NewNeighbour { get; private set; } = Neighbour;

    public string NeighbourId { get; private set; } = "";

    /// <summary>Creates the group explicitly, and its neighbour by a scaling request.</summary>
    public async Task CreateAsync()
    {
        var created = await script.PostAsync(
            Groups, new { GroupConfiguration = Body(Group.Settings), LaunchConfiguration = Body(new Launch(CloudFacts.FirstPort)) });
        script.Expect("the status of creating a group", 201, created.Status);
        GroupId = $"{created.Json["group"]!["id"]}";
        script.Expect(
            "the status of deleting it without force", 403, (await script.SendAsync(HttpMethod.Delete, $"{Groups}/{GroupId}")).Status);
        var sent = Now;
        script.Expect("the status of a request for a new name", 200, (await AddOneAsync("first", Neighbour.Settings.Name)).Status);
        NewNeighbour = Neighbour with { Scaled = (sent, Now) };
        NeighbourId = $"{(await script.GetAsync($"{Groups}/{Neighbour.Settings.Name}")).Json["group"]?["id"]}";
    }

    public Task<Reply> AddOneAsync(string id, string group) =>
        script.SendAsync(HttpMethod.Put, $"v1/requests/{Name}-{id}", Request(new Scale(1, group)), isKeyed: false);

    /// <summary>Describes what is left of a deleted group, or returns null.</summary>
    public async Task<string?> RemainsAsync(string id) =>
        await script.Cloud!.ServersAsync($"{Name}/{id}", CancellationToken.None) is [var server, ..]
            ? $"the deleted group {id} still has the server {server.Id}"
        : (await script.GetAsync(Groups)).BodyText.Contains(id, StringComparison.Ordinal) ? $"the deleted group {id} is still listed"
        : null;

    /// <summary>The body of <c>PUT /v1/requests/ID</c>.</summary>
    public object Request(Scale scale) => new { GroupId = $"{Name}/{Reference(scale)}", scale.Change };

    public (HttpMethod Method, string Path, object? Body) Command(GroupOperation operation, bool policyByName)
    {
        var group = $"{Groups}/{Reference(operation)}";
        return operation switch
        {
            Scale scale => (HttpMethod.Post, $"{group}/scale", new { scale.Change }),
            Configure settings => (HttpMethod.Put, $"{group}/config", Body(settings)),
            Pause pause => (HttpMethod.Post, $"{group}/{(pause.IsPaused ? "pause" : "resume")}", null),
            Launch launch => (HttpMethod.Put, $"{group}/launch", Body(launch)),
            SavePolicy { IsNew: true } save => (HttpMethod.Post, $"{group}/policies", new[] { Body(save) }),
            SavePolicy save => (HttpMethod.Put, Policy(save.Policy), Body(save)),
            DeletePolicy delete => (HttpMethod.Delete, Policy(delete.Policy), null),
            SetWebhook { Exists: true } hook => (HttpMethod.Post, $"{Policy(hook.Policy)}/webhooks", new[] { new { Name = "hook" } }),
            SetWebhook hook => (HttpMethod.Delete, $"{Policy(hook.Policy)}/webhooks/hook", null),
            Execute { ByWebhook: true } execute => (HttpMethod.Post, $"{_webhooks[execute.Policy]}?metric={execute.Metric}", null),
            Execute execute => (HttpMethod.Post, $"{Policy(execute.Policy)}/execute?metric={execute.Metric}", null),
            Remove remove => (HttpMethod.Delete, $"{group}/servers/{remove.Server}?replace={remove.Replace}&purge={remove.Purge}", null),
            Protect protect =>
                (protect.IsProtected ? HttpMethod.Put : HttpMethod.Delete, $"{group}/servers/{protect.Server}/protection", null),
            _ => throw new ArgumentException($"{operation} is not a command.", nameof(operation)),
        };

        string Policy(string name) => $"{group}/policies/{(policyByName ? name : _policyIds[name])}";
    }

    /// <summary>Notes the address of a new policy or webhook.</summary>
    public void Succeeded(GroupOperation operation, Reply reply)
    {
        if (operation is SavePolicy { IsNew: true } save)
            _policyIds[save.Policy] = $"{reply.Json["policies"]![0]!["id"]}";
        if (operation is SetWebhook { Exists: true } hook && reply.Json["webhooks"]![0]!["links"]!.AsArray() is var links)
            _webhooks[hook.Policy] = $"{links.Single(link => $"{link!["rel"]}" is "capability")!["href"]}";
    }

    private string Reference(GroupOperation operation) => (operation as Scale)?.Name ?? (operation.OnNeighbour ? NeighbourId : GroupId);

    private object Body(Configure settings) => new
    {
        settings.Name,
        settings.Cooldown,
        MinEntities = settings.Min,
        MaxEntities = settings.Max,
        Metadata = new { },
        DeletionOrder = Order,
    };

    private object Body(Launch launch)
    {
        var args = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["server"] = new { FlavorRef = "small", ImageRef = "linux" },
            ["loadBalancers"] = new[] { new { LoadBalancerId = Name, launch.Port } },
        };
        if (Drains)
            args["draining_timeout"] = CloudFacts.DrainingSeconds;
        return new { Type = "launch_server", args };
    }

    private Dictionary<string, object> Body(SavePolicy save)
    {
        var (kind, amount, cooldown) = save.Rule;
        var body = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["name"] = save.Policy,
            ["type"] = save.Rule.Due is null ? "webhook" : "schedule",
            ["cooldown"] = cooldown,
            [kind] = kind switch
            {
                PolicyRule.Steps =>
                    new object[] { new { Upper = PolicyRule.Low, Change = amount }, new { Lower = PolicyRule.High, Change = -amount } },
                PolicyRule.Tracking => new { PolicyRule.Target, Tolerance = 0.3, ScaleIn = amount < 0 },
                _ => amount,
            },
        };
        if (save.Rule.EveryMinute)
            body["args"] = new { Cron = "* * * * *" };
        else if (save.Rule.Due is { } due)
            body["args"] = new { At = Origin.AddSeconds(due).ToOffset(TimeSpan.FromHours(amount % 12)) };
        return body;
    }
}
