using System.Text.Json.Nodes;
using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>Converts the model's and a node's definition of a group to one form.</summary>
internal static class GroupDefinition
{
    private static readonly string[] Kinds =
        [PolicyRule.Change, PolicyRule.Percent, PolicyRule.Exact, PolicyRule.Steps, PolicyRule.Tracking];

    public static Show Of(ModelGroup group) => new(
        group.Settings with { OnNeighbour = false },
        group.Port,
        Join(group.Policies.Select(each => Describe(each.Name, each.Rule, each.Rule.Due is not null, each.HasWebhook))));

    /// <summary>Parses a group's manifest, which must include the webhooks.</summary>
    public static Show Of(JsonNode group)
    {
        var settings = group["groupConfiguration"]!;
        return new Show(
            new Configure($"{settings["name"]}", (int)settings["minEntities"]!, (int)settings["maxEntities"]!, (int)settings["cooldown"]!),
            (int?)group["launchConfiguration"]!["args"]?["loadBalancers"]?[0]!["port"],
            Join(group["scalingPolicies"]!.AsArray().Select(policy => Describe(policy!))));
    }

    private static string Describe(JsonNode policy)
    {
        var kind = Kinds.First(each => policy[each] is not null);
        var amount = kind switch
        {
            PolicyRule.Steps => (int)policy[kind]![0]![PolicyRule.Change]!,
            PolicyRule.Tracking => (bool)policy[kind]!["scaleIn"]! ? -1 : 1,
            _ => (int)(double)policy[kind]!,
        };
        var rule = new PolicyRule(kind, amount, (int)policy["cooldown"]!) { EveryMinute = policy["args"]?["cron"] is not null };
        return Describe($"{policy["name"]}", rule, policy["args"] is not null, policy["webhooks"]!.AsArray().Count > 0);
    }

    private static string Describe(string name, PolicyRule rule, bool isScheduled, bool hasWebhook) =>
        $"{name} {rule.Kind}={(rule.Kind is PolicyRule.Tracking ? Math.Sign(rule.Amount) : rule.Amount)} cooldown={rule.Cooldown}"
        + (rule.EveryMinute ? " cron" : isScheduled ? " once" : "") + (hasWebhook ? " webhook" : "");

    private static string Join(IEnumerable<string> policies) => string.Join(", ", policies.Order(StringComparer.Ordinal));
}
