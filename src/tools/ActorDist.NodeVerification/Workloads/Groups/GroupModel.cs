using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>What an operator expects of a group. If a client cannot know an input, such as a node's time, every result is listed.</summary>
/// <param name="clocksAgreeUntil">Afterwards, cooldowns may end and schedules may fire at any time.</param>
/// <param name="deadline">Maps a scheduled run's due time to the time by which it must have fired.</param>
/// <param name="serving">The numbers of serving servers that a call may see, given the desired size.</param>
internal sealed class GroupModel(double clocksAgreeUntil, Func<double, double> deadline, Func<GroupCall, int, IEnumerable<int>> serving)
{
    /// <summary>Nodes and the cloud round their times to milliseconds.</summary>
    public const double Rounding = 0.005;

    private const double Minute = 60;

    /// <summary>A cooldown does not block a change that was due this long before it began.</summary>
    private const double Overtaken = 10;

    /// <summary>The possible results of a call that the group decides no later than <paramref name="now"/>.</summary>
    public IEnumerable<(Decisions Decision, ModelGroup Group)> Apply(ModelGroup group, GroupCall call, double now) => call.Operation switch
    {
        _ when now < clocksAgreeUntil && group.Policies.Any(each => each.Due is { } due && deadline(due) < call.Call) => [],
        Read read => (read.Size, read.IsPaused, read.Name ?? group.Settings.Name) == (group.Size, group.IsPaused, group.Settings.Name)
            ? Done(group)
            : [],
        Show show => (show with { OnNeighbour = false }) == GroupDefinition.Of(group) ? Done(group) : [],
        Scale scale => Resize(group, policy: null, group.Size + scale.Change, (call.Call, call.End), now),
        Configure settings => Done(group with { Settings = settings, Size = Math.Clamp(group.Size, settings.Min, settings.Max) }),
        Pause pause => Done(group with { IsPaused = pause.IsPaused }),
        Launch launch => Done(group with { Port = launch.Port }),
        // Only the cloud's ledger shows whether a server was leaving. ServerAudit checks those rejections, and the protections.
        Protect => [(Decisions.Done | Decisions.NoServer, group)],
        Remove { Replace: true } remove => [(Decisions.Done | Rejections(remove), group)],
        Remove remove when group.Size == group.Settings.Min => [(Decisions.BelowMin | Rejections(remove), group)],
        Remove remove => [(Decisions.Done, group with { Size = group.Size - 1 }), (Rejections(remove), group)],
        SavePolicy { IsNew: true } save => Save(group, new ModelPolicy(save.Policy, save.Rule, Due: null), now),
        SavePolicy save when group.Policy(save.Policy) is { } policy => Save(group, policy with { Rule = save.Rule }, now),
        DeletePolicy delete when group.Policy(delete.Policy) is { } policy => Done(group with { Policies = group.Policies.Remove(policy) }),
        SetWebhook hook when group.Policy(hook.Policy) is { } policy => Done(group.With(policy with { HasWebhook = hook.Exists })),
        Execute execute when group.Policy(execute.Policy) is { } policy && (policy.HasWebhook || !execute.ByWebhook) =>
            (policy.Rule.Kind is PolicyRule.Tracking ? serving(call, group.Size) : [0]).SelectMany(
                count => Resize(group, policy, policy.Rule.Wanted(group.Size, count, execute.Metric), (call.Call, call.End), now)),
        _ => [(Decisions.NoPolicy, group)],
    };

    /// <summary>The states after one scheduled run. A run is used up even if the group rejects it.</summary>
    public IEnumerable<ModelGroup> Fire(ModelGroup group, double now) =>
        from policy in @group.Policies
        where policy.Due <= now + Rounding || (policy.Due is not null && now >= clocksAgreeUntil)
        let due = policy.Due!.Value
        let fired = policy with { Due = !policy.Rule.EveryMinute ? null : now < clocksAgreeUntil ? due + Minute : due }
        from result in Resize(@group.With(fired), fired, policy.Rule.Wanted(@group.Size, 0, 0), (due, due), now)
        select result.Group.Scaled?.To < @group.Scaled?.To
            ? result.Group with { Scaled = (Math.Max(due, @group.Scaled!.Value.From), @group.Scaled.Value.To) }
            : result.Group;

    private static Decisions Rejections(Remove remove) => remove.Purge ? Decisions.NoServer | Decisions.Protected : Decisions.NoServer;

    private static (Decisions, ModelGroup)[] Done(ModelGroup group) => [(Decisions.Done, group)];

    private static IEnumerable<(Decisions, ModelGroup)> Save(ModelGroup group, ModelPolicy policy, double now)
    {
        yield return (Decisions.Done, group.With(policy with { Due = policy.Rule.Due }));
        // A cron schedule skips the minutes that began before a node received it.
        for (var due = policy.Rule.Due; policy.Rule.EveryMinute && due <= now + Rounding; due += Minute)
            yield return (Decisions.Done, group.With(policy with { Due = due + Minute }));
    }

    private IEnumerable<(Decisions Decision, ModelGroup Group)> Resize(
        ModelGroup group, ModelPolicy? policy, int wanted, (double From, double To) at, double now)
    {
        if (group.IsPaused)
        {
            yield return (Decisions.Paused, group);
            yield break;
        }

        var (own, shared) = (Cools(policy?.Scaled, policy?.Rule.Cooldown ?? 0), Cools(group.Scaled, group.Settings.Cooldown));
        if (own is not false || shared is not false)
            yield return (Decisions.Cooling, group);
        if (own is true || shared is true)
            yield break;
        var size = Math.Clamp(wanted, group.Settings.Min, group.Settings.Max);
        // Times that no longer matter would only multiply the states.
        var scaled = now < clocksAgreeUntil ? at : default;
        yield return size == group.Size
            ? (Decisions.NoChange, group)
            : (Decisions.Done,
                (policy is null ? group : group.With(policy with { Scaled = scaled })) with { Size = size, Scaled = scaled });

        // Null if both answers are possible.
        bool? Cools((double From, double To)? last, int seconds) =>
            seconds == 0 || last is not var (from, to) ? false
            : now >= clocksAgreeUntil ? null
            : at.From > to + seconds + Rounding ? false
            : at.To < from + seconds - Rounding && to < at.From + Overtaken ? true
            : null;
    }
}
