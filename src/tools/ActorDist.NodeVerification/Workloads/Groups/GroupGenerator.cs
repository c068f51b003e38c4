using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>Draws a client's next operation from the history so far.</summary>
internal sealed class GroupGenerator(Random random, IReadOnlyList<GroupCall> calls, GroupTenant tenant, bool clocksAgree)
{
    private const int MostPolicies = 3;

    private static readonly string[] Names = [GroupTenant.Group.Settings.Name, GroupTenant.Neighbour.Settings.Name, "old"];

    public GroupOperation Draw() => random.Next(24) switch
    {
        _ when Done<Pause>().LastOrDefault() is { IsPaused: true } && OneIn(3) => new Pause(IsPaused: false),
        0 => new Pause(IsPaused: true),
        1 => new Launch(CloudFacts.FirstPort + calls.Count + 1),
        < 5 => DrawSettings(),
        < 9 => DrawForServer(),
        < 18 => DrawForPolicy(),
        _ => null,
    } ?? DrawScale();

    private Scale DrawScale()
    {
        // A name that no group ever had would create a group.
        var name = Any([.. Names.Take(2).Union(Done<Configure>().Select(each => each.Name), StringComparer.Ordinal)]);
        return new Scale(Any(-2, -1, -1, 1, 2, 3), OneIn(2) ? name : null);
    }

    /// <summary>Renames go one at a time, so that the two groups never share a name.</summary>
    private Configure? DrawSettings()
    {
        if (calls.Any(call => call is { Operation: Configure, IsSettled: false }))
            return null;
        var (onNeighbour, min) = (OneIn(3), Any(0, 0, 1, 2));
        var taken = Done<Configure>().LastOrDefault(each => each.OnNeighbour != onNeighbour)?.Name ?? Names[onNeighbour ? 0 : 1];
        var name = Any([.. Names.Except([taken], StringComparer.Ordinal)]);
        return new Configure(name, min, Any(min + 1, 6, 6), Any(0, 0, 1, 3)) { OnNeighbour = onNeighbour };
    }

    private GroupOperation? DrawForServer()
    {
        if (Done<Read>().LastOrDefault(each => each is { OnNeighbour: false, Active.Count: > 0 }) is not { Active: var servers })
            return null;
        return OneIn(2) ? new Remove(Any(servers), Replace: OneIn(2), Purge: !OneIn(3))
            : OneIn(3) && Done<Protect>().LastOrDefault(each => each.IsProtected) is { } last ? last with { IsProtected = false }
            : new Protect(Any(servers), IsProtected: true);
    }

    private GroupOperation DrawForPolicy()
    {
        var added = Done<SavePolicy>().Where(each => each.IsNew).ToList();
        var live = added.FindAll(each => !Done<DeletePolicy>().Contains(new DeletePolicy(each.Policy)));
        if (live.Count == 0 || (live.Count < MostPolicies && OneIn(3)))
            return new SavePolicy($"p{calls.Count(call => call.Operation is SavePolicy)}", DrawRule(isScheduled: OneIn(3)), IsNew: true);
        var (name, rule, _) = Any<SavePolicy>(OneIn(8) ? added : live);
        var gotWebhook = Done<SetWebhook>().Contains(new SetWebhook(name, Exists: true));
        var hook = new SetWebhook(name, Exists: !gotWebhook);
        return random.Next(rule.Due is null ? 12 : 4) switch
        {
            0 => new DeletePolicy(name),
            < 3 => new SavePolicy(name, DrawRule(rule.Due is not null), IsNew: false),
            4 or 5 when !calls.Any(call => call.Operation == hook) => hook,
            _ => new Execute(name, Any(25, 50, PolicyRule.Low, PolicyRule.High, 150, 250), gotWebhook && !OneIn(4)),
        };
    }

    private PolicyRule DrawRule(bool isScheduled)
    {
        var (change, cooldown) = (Any(-2, -1, 1, 2), Any(0, 0, 2, 600));
        var rule = random.Next(isScheduled ? 3 : 6) switch
        {
            0 => new PolicyRule(PolicyRule.Change, change, cooldown),
            1 => new PolicyRule(PolicyRule.Percent, Any(-60, -10, 10, 110), cooldown),
            2 => new PolicyRule(PolicyRule.Exact, random.Next(8), cooldown),
            3 => new PolicyRule(PolicyRule.Steps, change, cooldown),
            _ => new PolicyRule(PolicyRule.Tracking, change, cooldown),
        };
        var now = tenant.Now - GroupModel.Rounding;
        var nextMinute = now + 60 - (tenant.Origin.AddSeconds(now).TimeOfDay.TotalSeconds % 60);
        return !isScheduled ? rule
            : clocksAgree && OneIn(nextMinute - now < 15 ? 2 : 6) ? rule with { Due = nextMinute, EveryMinute = true }
            : rule with { Due = now + Any(0.3, 1, 4) };
    }

    private IEnumerable<T> Done<T>() => calls.Where(call => call.Answer == Decisions.Done).Select(call => call.Operation).OfType<T>();

    private bool OneIn(int odds) => random.Next(odds) == 0;

    private T Any<T>(params IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];
}
