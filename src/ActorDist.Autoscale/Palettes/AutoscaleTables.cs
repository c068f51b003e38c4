using System.Text.Json;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Core;
using ActorDist.Management.Commands;

namespace ActorDist.Autoscale.Palettes;

/// <summary>Formats groups and requests as terminal tables.</summary>
internal static class AutoscaleTables
{
    private const string Repeat = "repeat, not applied again";

    public static string? Request(ScalingEffect request, RequestReport report, string shard, string owner) =>
        TextTable.Of([request], ["REQUEST", "GROUP", "CHANGE", "SIZE", "SHARD", "OWNER", "RESULT"], effect =>
        [
            effect.RequestId,
            effect.GroupId,
            $"{effect.Change:+0;-0}",
            $"{(object?)report.Before ?? "?"} -> {(object?)report.After ?? "?"}",
            shard,
            owner,
            report.IsRepeat switch { true => Repeat, false => "executed", null => "executed, now or earlier" },
        ]);

    public static string NotExecuted(ScalingRequestProtocol.Reply reply, string group, GroupAnswer? answer) =>
        answer?.Reply is { Outcome: not (GroupOutcome.Done or GroupOutcome.NoChange) }
            ? RowText.Of($"{reply.RequestId} failed. {Decision(group, answer, "")}. Use a new ID for the next try.")
            : RowText.Of($"{reply.RequestId} {Words(reply.Outcome)}. {reply.Error}");

    /// <summary>One line about a command to a group. Null if the group did not answer.</summary>
    public static string? Decision(string group, GroupAnswer answer, string done) => answer.Reply switch
    {
        null => null,
        { Outcome: GroupOutcome.Done } reply => RowText.Of($"{group}: {(reply.IsReplay ? Repeat : done)}, desired size {reply.Desired}"),
        var reply => RowText.Of($"Group {group} rejected it: {Words(reply.Outcome)}")
            + (answer.RetryAfter is { } left ? $", {DurationText.Format(left)} left" : ""),
    };

    /// <summary>Groups that share a name always show their IDs.</summary>
    public static string? Groups(IEnumerable<(string Id, GroupState State)> groups, bool withIds)
    {
        var named = groups.GroupBy(group => $"{group.Id.Split('/')[0]}/{group.State.Configuration.Name}", StringComparer.Ordinal)
            .OrderBy(same => same.Key, StringComparer.Ordinal)
            .SelectMany(same => same.Select(group => (Name: same.Key, group.State, Id: withIds || same.Skip(1).Any() ? group.Id : null)));
        return TextTable.Of(named, ["GROUP", "DESIRED", "ACTIVE", "MIN", "MAX", "STATE", "ID"], group =>
        [
            group.Name,
            group.State.Desired,
            group.State.Active.Count(),
            group.State.Configuration.MinEntities,
            group.State.Configuration.MaxEntities,
            TextTable.Notes(StateOf(group.State), group.State.IsPaused ? "paused" : null),
            group.Id,
        ]);
    }

    public static string? Servers(GroupState group) => TextTable.Of(group.Servers.Items, ["SERVER", "PHASE", "LAUNCH", "NOTES"], server =>
    [
        server.Id,
        Words(server.Phase),
        server.LaunchVersion,
        TextTable.Notes(server.IsProtected ? "protected" : null, server.Doom is ServerDoom.None ? null : "being removed"),
    ]);

    public static string? History(GroupState group) =>
        TextTable.Of(group.History.Activities, ["TIME", "EVENT", "OUTCOME", "SIZE", "POLICY", "DETAIL"], activity =>
        [
            $"{DateTimeOffset.FromUnixTimeMilliseconds(activity.AtMs):HH:mm:ss.fff}",
            EventOf(activity),
            Words(activity.Outcome),
            activity.From == activity.To ? $"{activity.To}" : $"{activity.From} -> {activity.To}",
            group.Policy(activity.Subject)?.Draft.Name,
            activity.Detail,
        ]);

    private static string StateOf(GroupState group) => group.Status == GroupStatus.Active
        ? GroupSize.Progress(group)
        : TextTable.Notes(Words(group.Status), GroupSize.Mismatch(group))!;

    private static string EventOf(Activity activity) =>
        activity is { Kind: ActivityKind.Converged, Detail.Length: > 0 } ? "nothing left to do" : Words(activity.Kind);

    private static string Words(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString()).Replace('-', ' ');
}
