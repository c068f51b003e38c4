using ActorDist.Client;

namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>
/// One tenant's groups are renamed, deleted, created again, paused and given cooldowns and limits. A scaling request must change exactly
/// the group that has its name now, and an old request ID must change nothing.
/// </summary>
internal sealed class GroupScript(Script script)
{
    private const int MaxSize = 4;

    private static readonly string[] Names = ["web", "api"];

    /// <summary>Nodes stamp commands in whole milliseconds.</summary>
    private static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(5);

    private static readonly TimeSpan EarliestResend = TimeSpan.FromMilliseconds(100);

    private readonly string _path = $"v1.0/{script.Name}/groups";
    private readonly List<Group> _groups = [];
    private readonly List<(string Id, Request Body, bool IsExecuted)> _requests = [];

    public async Task RunAsync()
    {
        while (await script.NextAsync(steps: 25))
        {
            var group = _groups.Count == 0 ? null : script.Any<Group>(_groups);
            await (group is null ? SubmitAsync(script.Any(Names)) : script.Random.Next(14) switch
            {
                0 or 1 or 2 => ConfigureAsync(group),
                3 => DeleteAsync(group),
                4 => PauseAsync(group),
                5 => ScaleAsync(group),
                6 => RepeatAsync(),
                7 or 8 => ExecutePolicyAsync(group),
                _ => SubmitAsync(script.Any(Names)),
            });
            await CompareAsync();
        }
    }

    private async Task CompareAsync()
    {
        var listed = ((await script.GetAsync(_path)).Json["groups"]?.AsArray() ?? [])
            .Select(each => (Id: $"{each!["id"]}", State: each["state"]!)).Where(each => $"{each.State["status"]}" is not "DELETING").ToList();
        script.ExpectAll(
            "the list of groups",
            _groups.Select(each => $"{each.Name} of size {each.Size}, paused: {each.IsPaused}").Order(StringComparer.Ordinal),
            listed.Select(each => $"{each.State["name"]} of size {each.State["desiredCapacity"]}, paused: {(bool?)each.State["paused"]}").Order(StringComparer.Ordinal));
        foreach (var (id, state) in listed)
            script.Expect($"the ID of {state["name"]}", Find($"{state["name"]}")!.Id ??= id, id);
    }

    private Group? Find(string name) => _groups.Find(each => string.Equals(each.Name, name, StringComparison.Ordinal));

    private async Task SubmitAsync(string name)
    {
        var (id, change, sent) = ($"{script.Name}-{script.Step}", script.Any(2, 1, 1, -1), script.Now);
        var body = new Request($"{script.Name}/{name}", change);
        var reply = await script.SendAsync(HttpMethod.Put, $"v1/requests/{id}", body, isKeyed: false);
        // End the script if the request may have been resent. NoSuchGroup is then valid, because a resent request does not follow a name to
        // another group.
        if (reply.Error.Contains("NoSuchGroup", StringComparison.Ordinal) && script.Now - sent >= EarliestResend)
            throw new ScriptEndedException();
        if (Find(name) is null)
            _groups.Add(new Group { Name = name });
        _requests.Add((id, body, reply.IsDone));
        Apply(Find(name)!, change, sent, reply);
        if (Find(name)!.Id is { } groupId && TriesOtherRoute(reply, sent))
            await script.SendAsync(HttpMethod.Post, $"{_path}/{groupId}/scale", new { change }, key: id);
    }

    private async Task ScaleAsync(Group group)
    {
        var (key, change, sent) = ($"{script.Name}-{script.Step}", group.Size > group.Min ? -1 : 1, script.Now);
        var reply = await script.SendAsync(HttpMethod.Post, $"{_path}/{group.Id}/scale", new { change }, key);
        Apply(group, change, sent, reply);
        if (TriesOtherRoute(reply, sent))
            await script.SendAsync(HttpMethod.Put, $"v1/requests/{key}", new { GroupId = $"{script.Name}/{group.Id}", change }, isKeyed: false);
    }

    /// <summary>
    /// Whether to repeat the request on the scale route, with its ID as the idempotency key. The two must deduplicate each other while the
    /// key is retained.
    /// </summary>
    private bool TriesOtherRoute(Reply first, TimeSpan sent) => first.IsDone && script.Now - sent < script.KeyLifetime / 8 && script.Random.Next(3) == 0;

    private async Task ExecutePolicyAsync(Group group)
    {
        var (change, policies) = (group.Size > group.Min ? -1 : 1, $"{_path}/{group.Id}/policies");
        var created = await script.PostAsync(policies, new[] { new { Name = $"p{script.Step}", change, Cooldown = 0, Type = "webhook" } });
        script.Expect($"the status of creating a policy of {group.Name}", 201, created.Status);
        var sent = script.Now;
        Apply(group, change, sent, await script.PostAsync($"{policies}/{created.Json["policies"]?[0]?["id"]}/execute"));
        // The policy has started the group's cooldown.
        await ScaleAsync(group);
    }

    private void Apply(Group group, int change, TimeSpan sent, Reply reply)
    {
        var cooldown = TimeSpan.FromSeconds(group.Cooldown);
        var mayCool = group.Cooldown > 0 && (!script.ClocksAgree || sent < group.Scaled?.To + cooldown + Rounding);
        var mustCool = group.Cooldown > 0 && script.ClocksAgree && script.Now < group.Scaled?.From + cooldown - Rounding;
        if (!reply.IsDone)
        {
            script.Require(group.IsPaused || mayCool, $"{group.Name} is neither paused nor in its cooldown, but rejected a request: {reply.Error}");
            return;
        }

        script.Require(!group.IsPaused && !mustCool, $"{group.Name} accepted a request {(group.IsPaused ? "while paused" : "in its cooldown")}");
        if (Math.Clamp(group.Size + change, group.Min, group.Max) is var size && size != group.Size)
            (group.Size, group.Scaled) = (size, (sent, script.Now));
    }

    private async Task RepeatAsync()
    {
        var (id, body, isExecuted) = _requests[script.Random.Next(_requests.Count)];
        script.Expect($"the status of looking up {id}", isExecuted ? 200 : 404, (await script.GetAsync($"v1/requests/{id}")).Status);
        script.Expect($"the success of repeating {id}", isExecuted, (await script.SendAsync(HttpMethod.Put, $"v1/requests/{id}", body, isKeyed: false)).IsDone);
        if (!isExecuted)
            return;
        var other = script.Any(body with { Change = -body.Change }, body with { GroupId = $"{script.Name}/other" });
        script.Expect($"the status of {id} with another body", 409, (await script.SendAsync(HttpMethod.Put, $"v1/requests/{id}", other, isKeyed: false)).Status);
    }

    private async Task ConfigureAsync(Group group)
    {
        group.Name = script.Any<string>([group.Name, .. Names.Append("old").Where(name => Find(name) is null)]);
        (group.Cooldown, group.Min) = (script.Any(0, 1, 3), script.Any(0, 0, 1, 2));
        group.Max = script.Any(group.Min + 1, MaxSize);
        group.Size = Math.Clamp(group.Size, group.Min, group.Max);
        var reply = await script.SendAsync(
            HttpMethod.Put, $"{_path}/{group.Id}/config", new { group.Name, group.Cooldown, MinEntities = group.Min, MaxEntities = group.Max, Metadata = new { } });
        script.Expect($"the status of configuring {group.Name}", 204, reply.Status);
    }

    private async Task PauseAsync(Group group)
    {
        group.IsPaused = !group.IsPaused;
        script.Expect($"the status of pausing or resuming {group.Name}", 204, (await script.PostAsync($"{_path}/{group.Id}/{(group.IsPaused ? "pause" : "resume")}")).Status);
    }

    private async Task DeleteAsync(Group group)
    {
        if (group.Size > 0)
            script.Expect($"the status of deleting {group.Name} without force", 403, (await script.SendAsync(HttpMethod.Delete, $"{_path}/{group.Id}")).Status);
        _groups.Remove(group);
        script.Expect($"the status of deleting {group.Name}", 204, (await script.SendAsync(HttpMethod.Delete, $"{_path}/{group.Id}?force=true")).Status);
        if (script.Cloud is not { } cloud)
            return;
        script.AtTheEnd(async () =>
            await cloud.ServersAsync($"{script.Name}/{group.Id}", CancellationToken.None) is [var server, ..] ? $"the deleted group {group.Id} still has the server {server.Id}"
            : (await script.GetAsync(_path)).BodyText.Contains(group.Id!, StringComparison.Ordinal) ? $"the deleted group {group.Id} is still listed"
            : null);
    }

    private sealed record Request(string GroupId, int Change);

    private sealed class Group
    {
        public required string Name { get; set; }

        public string? Id { get; set; }

        public int Size { get; set; }

        public int Min { get; set; }

        public int Max { get; set; } = int.MaxValue;

        public int Cooldown { get; set; }

        public bool IsPaused { get; set; }

        /// <summary>The call and the return of the request that last changed its size.</summary>
        public (TimeSpan From, TimeSpan To)? Scaled { get; set; }
    }
}
