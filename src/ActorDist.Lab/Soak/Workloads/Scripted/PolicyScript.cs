namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>Policies of every kind are created, edited, deleted, and executed by ID, by name and through webhooks.</summary>
internal sealed class PolicyScript(Script script, ScriptedGroup group)
{
    /// <summary>In seconds. It outlasts the script.</summary>
    private const int LongCooldown = 86_400;

    private int _size = ScriptedGroup.Min;
    private bool _mayBeShrinking;

    /// <summary>The size that a policy asks for, before the group's limits apply.</summary>
    private delegate int Rule(int size, int serving, int metric);

    public static async Task RunAsync(Script script) => await new PolicyScript(script, await ScriptedGroup.CreateAsync(script, "policies")).PlayAsync();

    /// <summary>Rounds away from zero.</summary>
    private static int PercentOf(int size, int percent) => ((size * percent) + (99 * Math.Sign(percent))) / 100;

    private async Task PlayAsync()
    {
        Policy[] policies = [await AddAsync("a"), await AddAsync("b")];
        while (await script.NextAsync(steps: 30))
        {
            var index = script.Random.Next(policies.Length);
            var policy = policies[index];
            switch (script.Random.Next(10))
            {
                case 0:
                    await group.DoAsync(HttpMethod.Delete, policy.Path, 204);
                    await group.DoAsync(HttpMethod.Post, $"{policy.Path}/execute?metric=1", 404);
                    policy = policies[index] = await AddAsync(policy.Name);
                    break;
                case 1 or 2:
                    await ToggleWebhookAsync(policy);
                    break;
                case < 8:
                    await group.DoAsync(HttpMethod.Put, policy.Path, 204, Redefine(policy));
                    break;
            }

            await ExecuteAsync(policy);
        }

        await group.DeleteAsync();
    }

    private async Task<Policy> AddAsync(string name)
    {
        var policy = new Policy(name);
        var created = await group.DoAsync(HttpMethod.Post, "/policies", 201, new[] { Redefine(policy) });
        policy.Path = $"/policies/{created.Json["policies"]![0]!["id"]}";
        return policy;
    }

    /// <summary>Draws the policy's rule and cooldown, and returns its definition.</summary>
    private Dictionary<string, object> Redefine(Policy policy)
    {
        var (change, percent, exact, scaleIn) = (script.Any(-2, -1, 1, 3), script.Any(-60, -10, 10, 110), script.Random.Next(ScriptedGroup.Max + 2), script.Any(true, false));
        (policy.Kind, var value, policy.Rule) = script.Any<(string, object, Rule)>(
            ("change", change, (size, _, _) => size + change),
            ("changePercent", percent, (size, _, _) => size + PercentOf(size, percent)),
            ("desiredCapacity", exact, (_, _, _) => exact),
            ("steps", new object[] { new { Upper = 75, change }, new { Lower = 125, DesiredCapacity = exact } },
                (size, _, metric) => metric < 75 ? size + change : metric >= 125 ? exact : size),
            ("targetTracking", new { Target = 100, Tolerance = 0.3, scaleIn },
                (size, serving, metric) => serving == 0 ? size
                    : metric > 130 ? Math.Max(size, PercentOf(serving, metric))
                    : metric < 70 && scaleIn ? Math.Min(size, PercentOf(serving, metric))
                    : size));
        policy.Cooldown = script.Any(0, 0, 0, LongCooldown);
        return new(StringComparer.Ordinal) { ["name"] = policy.Name, ["type"] = "webhook", ["cooldown"] = policy.Cooldown, [policy.Kind] = value };
    }

    private async Task ToggleWebhookAsync(Policy policy)
    {
        if (policy.Webhook is { } revoked)
        {
            policy.Webhook = null;
            await group.DoAsync(HttpMethod.Delete, $"{policy.Path}/webhooks/hook", 204);
            await script.PostAsync($"{revoked}?metric=150");
            script.Expect("the size after calling a deleted webhook", _size, await group.SizeAsync());
            return;
        }

        var created = await group.DoAsync(HttpMethod.Post, $"{policy.Path}/webhooks", 201, new[] { new { Name = "hook" } });
        policy.Webhook = $"{created.Json["webhooks"]![0]!["links"]!.AsArray().Single(link => $"{link!["rel"]}" is "capability")!["href"]}";
    }

    private async Task ExecuteAsync(Policy policy)
    {
        var metric = script.Any(25, 50, 70, 75, 125, 130, 150, 175);
        var url = policy.Webhook ?? $"{group.Path}{script.Any(policy.Path, $"/policies/{policy.Name}")}/execute";
        var least = policy.Kind is "targetTracking" ? await LeastServingAsync() : _size;
        var (reply, state) = (await script.PostAsync($"{url}?metric={metric}"), await group.StateAsync());
        var size = (int?)state?["desiredCapacity"];

        // An upper bound on the server count that the policy saw. Until a server is reported, the group may have no owner, and the policy
        // then uses the desired size.
        var most = _mayBeShrinking ? ScriptedGroup.Max : least == 0 || size < _size ? _size : (int?)state?["activeCapacity"] ?? 0;
        var allowed = Enumerable.Range(least, Math.Max(most - least, 0) + 1)
            .Select(serving => Math.Clamp(policy.Rule(_size, serving, metric), ScriptedGroup.Min, ScriptedGroup.Max)).ToList();
        // A wrong clock may end a cooldown.
        var isCooling = policy is { HasScaled: true, Cooldown: > 0 } && (script.ClocksAgree || size == _size);
        var expected = isCooling ? _size : allowed.FirstOrDefault(each => each == size, allowed[0]);
        script.Expect($"the size after a {policy.Kind} policy{(isCooling ? " in its cooldown" : "")}, from {_size} with metric {metric},", expected, size);
        script.Expect($"the status of {url}", expected != _size || policy.Webhook is not null ? 202 : 403, reply.Status);
        policy.HasScaled |= expected != _size;
        _mayBeShrinking |= expected < _size;
        _size = expected;
    }

    /// <summary>
    /// A lower bound on the group's active servers. It is the current count, which can only rise, or 0 if the group may still be shrinking.
    /// </summary>
    private async Task<int> LeastServingAsync()
    {
        _mayBeShrinking &= $"{(await script.GetAsync($"{group.Path}/history")).Json["activities"]?[0]?["kind"]}" is not "Converged";
        return _mayBeShrinking ? 0 : (int?)(await group.StateAsync())?["activeCapacity"] ?? 0;
    }

    private sealed record Policy(string Name)
    {
        public string Path { get; set; } = "";

        public string Kind { get; set; } = "";

        public Rule Rule { get; set; } = (size, _, _) => size;

        public int Cooldown { get; set; }

        public bool HasScaled { get; set; }

        public string? Webhook { get; set; }
    }
}
