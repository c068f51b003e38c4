using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.NodeVerification.Workloads.Scripted;
using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>The steps of a group's concurrent clients, and their shared history. Thread-safe.</summary>
internal sealed class GroupTraffic(WorkloadPlace place, GroupTenant tenant)
{
    private const int Recent = 6, MostLookups = 8, MostLookupSeconds = 15;

    private readonly Lock _gate = new();
    private readonly ConcurrentQueue<SentOperation> _sent = new();
    private readonly ConcurrentQueue<GroupCall> _reads = new();

    public IEnumerable<SentOperation> Unanswered => _sent.Where(each => !each.IsAnswered);

    public double ClocksAgreeUntil => place.Faults.ClocksAgreeUntil(tenant.Began) / 1e9;

    public List<GroupCall> Calls() => [.. _sent.Select(each => each.ToCall(Renamed(each.Operation), place.Faults)), .. _reads];

    /// <summary>A copy of the history up to a backup, to be continued on the restored cluster.</summary>
    public GroupTraffic Rewind(double keptUntil, double lostFrom)
    {
        var rewound = new GroupTraffic(place, tenant);
        foreach (var sent in _sent.Where(each => each.Began <= lostFrom))
            rewound._sent.Enqueue(sent.Rewind(keptUntil, lostFrom));
        foreach (var read in _reads.Where(each => each.End < keptUntil))
            rewound._reads.Enqueue(read);
        return rewound;
    }

    /// <summary>Resends each operation that was not rejected, in order and with its original key, until it is decided.</summary>
    public async Task ResendAsync(Script client, bool onlyUnanswered = false)
    {
        foreach (var (sent, _) in _sent.Zip(Calls()).Where(each => !each.First.IsAnswered || (!onlyUnanswered && each.Second.MayApply)))
        {
            var problem = await WorkloadPlace.EventuallyAsync(
                async () => await AttemptAsync(client, sent, sent.Route) == Outcome.Decided ? null : $"{sent.Id} stays undecided");
            client.Require(problem is null, $"{problem}");
        }
    }

    /// <summary>Reads the state and the definition of both groups, with retries.</summary>
    public async Task ShowAsync(Script client)
    {
        foreach (var (id, onNeighbour) in new[] { (tenant.GroupId, false), (tenant.NeighbourId, true) })
        {
            var (call, reply) = (tenant.Now, await client.GetAsync($"{tenant.Groups}/{id}?webhooks=true"));
            client.Expect($"the status of the group {id}", 200, reply.Status);
            var (group, attempt) = (reply.Json["group"]!, new GroupAttempt(call, tenant.Now, Decisions.Done));
            _reads.Enqueue(new GroupCall("a read", GroupDefinition.Of(group) with { OnNeighbour = onNeighbour }, attempt));
            _reads.Enqueue(new GroupCall("a read", StateOf(group["state"]!) with { OnNeighbour = onNeighbour }, attempt));
        }
    }

    public async Task StepAsync(Script client)
    {
        if (client.Random.Next(4) == 0 && !_sent.IsEmpty)
            await RepeatAsync(client, client.Any<SentOperation>([.. _sent.TakeLast(Recent), .. Unanswered]));
        else
            await SendAsync(client);
        if (client.Random.Next(3) > 0)
            await client.Any(ListAsync, ReadAsync, ReadAsync, HasConvergedAsync)(client);
    }

    /// <summary>Sends the given operation, or else a random one. Some scaling requests are left unsettled.</summary>
    public async Task SendAsync(Script client, GroupOperation? operation = null)
    {
        SentOperation sent;
        lock (_gate)
        {
            operation ??= new GroupGenerator(client.Random, Calls(), tenant, tenant.Now < ClocksAgreeUntil).Draw();
            _sent.Enqueue(sent = new($"{tenant.Name}-{_sent.Count}", operation, tenant.Now) { PolicyByName = client.Any(true, false) });
        }

        var route = operation is Scale && client.Random.Next(4) > 0 ? GroupRoute.Request : GroupRoute.Command;
        if (route == GroupRoute.Request && client.Random.Next(2) == 0)
        {
            // Hang up before the node resends, which would settle an interrupted request before any lookup saw it.
            await AttemptAsync(client, sent, route, TimeSpan.FromMilliseconds(client.Any(2, 5, 20, 100, 200, 300, 400, 500)));
            await InvestigateAsync(client, sent);
            return;
        }

        while (tenant.Now - sent.Began < place.RetryFor.TotalSeconds && await AttemptAsync(client, sent, route) != Outcome.Decided)
        {
            await Task.Delay(Script.Think, CancellationToken.None);
            if (route == GroupRoute.Request && client.Random.Next(4) > 0)
                await InvestigateAsync(client, sent);
        }
    }

    public async Task LookUpUnansweredAsync(Script client)
    {
        foreach (var sent in Unanswered.Where(each => each.Operation is Scale))
            await AttemptAsync(client, sent, GroupRoute.Lookup);
    }

    /// <summary>Describes an acknowledged scaling request that the listing lacks, or returns null.</summary>
    public async Task<string?> FindUnlistedAsync(Script client)
    {
        var acknowledged = _sent.Where(each => each.IsExecutedRequest).Select(each => each.Id).ToList();
        if (acknowledged.Count == 0)
            return null;

        // IDs are listed in order, and this tenant's all start with its name.
        var reply = await client.GetAsync($"v1/requests?after={tenant.Name}-&limit={_sent.Count + 2}");
        client.Expect("the status of the list of requests", 200, reply.Status);
        var listed = reply.Json["effects"]!.AsArray().Select(each => $"{each!["requestId"]}");
        var missing = acknowledged.Except(listed, StringComparer.Ordinal).FirstOrDefault();
        return missing is null ? null : $"the acknowledged request {missing} is not listed";
    }

    public async Task<bool> HasConvergedAsync(Script client) =>
        await GetAsync(client, $"/{tenant.GroupId}/explain", json => [StateOf(json) with { IsConverged = !(bool)json["dirty"]! }])
            is [{ IsConverged: true }];

    /// <summary>Reads both groups, and returns whether a node answered.</summary>
    public async Task<bool> ListAsync(Script client) => await GetAsync(client, "", json =>
    {
        var groups = json["groups"]!.AsArray();
        client.ExpectAll("the list of groups", [tenant.GroupId, tenant.NeighbourId], groups.Select(each => $"{each!["id"]}"));
        return [StateOf(groups[0]!["state"]!), StateOf(groups[1]!["state"]!) with { OnNeighbour = true }];
    }) is not [];

    private async Task<bool> ReadAsync(Script client) =>
        await GetAsync(client, $"/{tenant.GroupId}/state", json => [StateOf(json["group"]!)]) is not [];

    private static Read StateOf(JsonNode state) => new((int)state["desiredCapacity"]!, (bool)state["paused"]!, (string?)state["name"])
    {
        Active = [.. (state["active"]?.AsArray() ?? []).Select(each => $"{each!["id"]}")],
    };

    private async Task<Read[]> GetAsync(Script client, string suffix, Func<JsonNode, Read[]> parse)
    {
        var (call, reply) = (tenant.Now, await client.AttemptAsync(HttpMethod.Get, tenant.Groups + suffix));
        if (reply.Outcome != Outcome.Decided)
            return [];
        client.Expect($"the status of {tenant.Groups}{suffix}", 200, reply.Status);
        var reads = parse(reply.Json);
        foreach (var read in reads)
            _reads.Enqueue(new GroupCall("a read", read, new GroupAttempt(call, tenant.Now, Decisions.Done)));
        return reads;
    }

    /// <summary>Reads the sizes and then looks a request up, so that the lookup must agree with an effect that was visible.</summary>
    private async Task InvestigateAsync(Script client, SentOperation sent)
    {
        // A failed read does not count, so that the lookups outlast a restart.
        var (left, until) = (MostLookups, tenant.Now + MostLookupSeconds);
        while (tenant.Now < until)
        {
            if (await ListAsync(client) && (await AttemptAsync(client, sent, GroupRoute.Lookup) == Outcome.Decided || --left == 0))
                return;
            await Task.Delay(Script.Think, CancellationToken.None);
        }
    }

    /// <summary>Repeats any client's operation, which may still be in flight, on any route.</summary>
    private async Task RepeatAsync(Script client, SentOperation sent)
    {
        var hasKey = tenant.Now - sent.Began < place.RetryFor.TotalSeconds / 2;
        if (sent is { IsExecutedRequest: true, Operation: Scale scale } && client.Random.Next(4) == 0)
        {
            var other = client.Any(scale with { Change = -scale.Change }, scale with { Name = "other" });
            var reply = await client.AttemptAsync(HttpMethod.Put, $"v1/requests/{sent.Id}", tenant.Request(other));
            client.Require(reply.Outcome != Outcome.Decided || reply.Status == 409, $"{sent.Id} with another body got {reply.Status}");
        }
        else if (sent.Operation is Scale)
        {
            await AttemptAsync(client, sent, hasKey ? client.Any<GroupRoute>(Enum.GetValues<GroupRoute>()) : GroupRoute.Lookup);
        }
        else if (hasKey)
        {
            await AttemptAsync(client, sent, GroupRoute.Command);
        }
    }

    private async Task<Outcome> AttemptAsync(Script client, SentOperation sent, GroupRoute route, TimeSpan? timeout = null)
    {
        (HttpMethod method, string path, object? body) = route switch
        {
            GroupRoute.Command => tenant.Command(sent.Operation, sent.PolicyByName),
            GroupRoute.Request => (HttpMethod.Put, $"v1/requests/{sent.Id}", tenant.Request((Scale)sent.Operation)),
            _ => (HttpMethod.Get, $"v1/requests/{sent.Id}", null),
        };
        var (call, reply) =
            (tenant.Now, await client.AttemptAsync(method, path, body, route == GroupRoute.Command ? sent.Id : null, timeout));
        if (reply.IsDone)
            tenant.Succeeded(sent.Operation, reply);
        sent.Add(route, call, tenant.Now, reply);
        return reply.Outcome;
    }

    /// <summary>When a group first began to give up the name that an operation uses, or infinity.</summary>
    private double Renamed(GroupOperation operation)
    {
        string[] names = [GroupTenant.Group.Settings.Name, GroupTenant.Neighbour.Settings.Name];
        foreach (var sent in _sent)
        {
            if (operation is not Scale { Name: { } name } || sent.Operation is not Configure settings)
                continue;
            var index = settings.OnNeighbour ? 1 : 0;
            if (name.Equals(names[index], StringComparison.Ordinal) && !name.Equals(settings.Name, StringComparison.Ordinal))
                return sent.Began;
            names[index] = settings.Name;
        }

        return double.PositiveInfinity;
    }
}
