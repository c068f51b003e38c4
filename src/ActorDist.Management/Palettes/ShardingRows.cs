using System.Globalization;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using ActorDist.Management.Membership;
using ActorDist.Management.Sharding;

namespace ActorDist.Management.Palettes;

/// <summary>Writes a <see cref="RegionSurvey.Result"/> as rows. A node or shard that did not answer has a row that says so.</summary>
internal static class ShardingRows
{
    /// <summary>One row per node with its shard and entity counts, then one for the shards that no node reported, if any.</summary>
    public static CommandResponse RegionStats(
        RegionSurvey.Result result, string region, IReadOnlySet<Akka.Cluster.UniqueAddress> unreachable, IReadOnlyList<string>? allShards)
    {
        var regions = result.Answers.Select(answer => new
        {
            Member = MemberRow.Of(answer.Member, unreachable.Contains(answer.Member.UniqueAddress)),
            IsCoordinator = answer.Member.Address.Equals(result.Coordinator),
            Shards = answer.Entities.Count + answer.FailedShards.Length,
            Entities = answer.Entities.Values.Sum(),
            answer.FailedShards,
        }).ToArray();
        var silent = result.Silent.Select(m => MemberRow.Of(m, unreachable.Contains(m.UniqueAddress))).ToArray();
        var rows = regions
            .Select(r => $"{r.Member.Text}{(r.IsCoordinator ? $" [coordinator]({region})" : "")} | shards: {r.Shards} | entities: {r.Entities}"
                + (r.FailedShards.IsEmpty ? "" : $" | no answer from shards: {string.Join(", ", r.FailedShards)}"))
            .Concat(silent.Select(m => $"{m.Text} | {NoAnswer}"));
        var missing = allShards?.Where(shard => !result.Answers.Any(answer => answer.Has(shard))).ToArray();
        string? remark = null;
        if (missing is { Length: > 0 })
        {
            var label = silent.Length == 0 ? "unallocated" : "unallocated or on a node that did not answer";
            rows = rows.Append($"{label} | {missing.Length} of {allShards!.Count} shards | {string.Join(", ", missing)}");
            remark = $"{missing.Length} of {allShards.Count} shards are {label}: {string.Join(", ", missing)}";
        }

        return new CommandResponse(string.Join('\n', rows), data: new
        {
            Region = region,
            Regions = regions,
            Silent = silent,
            TotalShards = allShards?.Count,
            Unallocated = silent.Length == 0 ? missing : null,
        }).OnTerminal(() => TextTable.Lines(RegionTable(result, unreachable), remark));
    }

    /// <summary>One row per shard, sorted by ID, followed by the unresponsive nodes and the total.</summary>
    public static CommandResponse Shards(RegionSurvey.Result result, string region)
    {
        var shards = result.Answers
            .SelectMany(answer => answer.Entities.Select(e => new { Shard = e.Key, Address = answer.Member.Address.ToString(), Entities = (int?)e.Value })
                .Concat(answer.FailedShards.Select(s => new { Shard = s, Address = answer.Member.Address.ToString(), Entities = (int?)null })))
            .OrderBy(s => int.TryParse(s.Shard, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : int.MaxValue)
            .ThenBy(s => s.Shard, StringComparer.Ordinal)
            .ToArray();
        var silent = result.Silent.Select(m => m.Address.ToString()).ToArray();
        var names = result.Answers.ToLookup(a => a.Member.Address.ToString(), a => MemberNames.Of(a.Member), StringComparer.Ordinal);
        var rows = shards
            .Select(s => $"{s.Shard} | {s.Address} | {(s.Entities is { } count ? $"entities: {count}" : NoAnswer)}")
            .Concat(silent.Select(address => $"? | {address} | {NoAnswer}"))
            .Append($"Count: {shards.Length} shards{(silent.Length == 0 ? "" : " without those of silent nodes")}");
        return new CommandResponse(
            string.Join('\n', rows), data: new { Region = region, Shards = shards, Silent = silent, Count = shards.Length })
            .OnTerminal(() => TextTable.Lines(
                TextTable.Of(shards, ["SHARD", "OWNER", "ENTITIES"], s =>
                    [s.Shard, names[s.Address].First(), (object?)s.Entities ?? NoAnswer]),
                TextTable.NoAnswerFrom(result.Silent.Select(MemberNames.Of)),
                rows.Last()));
    }

    private static string? RegionTable(RegionSurvey.Result result, IReadOnlySet<Akka.Cluster.UniqueAddress> unreachable)
    {
        var members = result.Answers.Select(answer => answer.Member).Concat(result.Silent).Order();
        return TextTable.Of(members, ["NODE", "STATUS", "SHARDS", "ENTITIES", "NOTES"], member =>
        {
            var answer = result.Answers.FirstOrDefault(each => each.Member.Equals(member));
            var notes = TextTable.Notes(
                member.Address.Equals(result.Coordinator) ? "coordinator" : null,
                unreachable.Contains(member.UniqueAddress) ? "unreachable" : null,
                answer is null ? NoAnswer : null,
                answer is { FailedShards.IsEmpty: false } ? $"no answer from shards {string.Join(", ", answer.FailedShards)}" : null);
            var shards = answer?.Entities.Count + answer?.FailedShards.Length;
            return [MemberNames.Of(member), MemberRow.StatusName(member.Status), shards, answer?.Entities.Values.Sum(), notes];
        });
    }

    private static string NoAnswer => $"no answer within {RegionSurvey.Patience.TotalSeconds:0} s";
}
