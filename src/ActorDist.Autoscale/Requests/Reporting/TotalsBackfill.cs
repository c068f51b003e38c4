using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Fills each <see cref="TotalsGap"/> from the records of all requests. Several nodes may do so at once.</summary>
internal sealed class TotalsBackfill(IConsensus consensus, IEffectStore requests, GroupWrites writes)
{
    private const string Kind = RequestTargetStateMachine.KindName;
    private const int Page = 500;
    private const int WritesAtOnce = 32;

    private readonly RequestRegisters _registers = new(consensus);
    private readonly RequestOutcomes _outcomes = new(consensus);

    /// <summary>Returns the groups with complete totals. If no group has a gap, it reads nothing.</summary>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<IReadOnlyList<GroupCapacity>> CompleteAsync(IReadOnlyList<GroupCapacity> groups)
    {
        var gaps = groups.Where(group => group.Totals.Gap is not null)
            .ToDictionary(group => group.Group, group => group.Totals.Gap!, StringComparer.Ordinal);
        if (gaps.Count == 0)
            return groups;

        var sums = await SumAsync(gaps);
        foreach (var some in gaps.Chunk(WritesAtOnce))
            await Task.WhenAll(some.Select(gap => StoreAsync(gap.Key, gap.Value, sums.GetValueOrDefault(gap.Key))));
        return [.. groups.Select(group => group with { Totals = group.Totals.Completed(sums.GetValueOrDefault(group.Group)) })];
    }

    private async Task<Dictionary<string, GapSum>> SumAsync(Dictionary<string, TotalsGap> gaps)
    {
        var sums = new Dictionary<string, GapSum>(StringComparer.Ordinal);
        var after = "";
        while (await consensus.ListAsync(Kind, after, Page) is { Count: > 0 } keys)
        {
            var ids = keys.Select(key => key.Text[(Kind.Length + 1)..]).ToList();
            var found = await Task.WhenAll(ids.Select(id => FindAppliedAsync(id, gaps)));
            foreach (var record in found.OfType<RequestRecord>())
            {
                var target = record.Target!;
                var sum = sums.GetValueOrDefault(target.Group);
                var hasKeyed = sum.HasKeyed || record.Claim is null;
                sums[target.Group] = new GapSum(sum.Requests + 1, sum.Capacity + target.Effect.Change, hasKeyed);
            }

            after = ids[^1];
        }

        return sums;
    }

    /// <summary>Returns a request if it lies in its group's gap, and the group has applied it.</summary>
    private async Task<RequestRecord?> FindAppliedAsync(string id, Dictionary<string, TotalsGap> gaps)
    {
        var record = await ReadAsync(id);
        if (IsInGap(record, gaps) && record.State is RequestState.Claimed or RequestState.Keyed)
        {
            // The group may have applied an interrupted request. A lookup records that, but may not wait for the record.
            if ((await requests.ReadAsync(id)).Error is { } error)
                throw new QuorumUnavailableException($"Request {id} could not be read: {error}.");
            record = await _outcomes.CompleteAsync(await ReadAsync(id));
        }

        return IsInGap(record, gaps) && record.Effect == record.Target!.Effect ? record : null;
    }

    private static bool IsInGap(RequestRecord record, Dictionary<string, TotalsGap> gaps) =>
        record.Target is { } target && gaps.TryGetValue(target.Group, out var gap) && gap.Covers(record.Claim?.Sequence);

    /// <summary>The target is read last, because a request can move to another group until it has an effect.</summary>
    private async Task<RequestRecord> ReadAsync(string id)
    {
        var effect = await _registers.ReadEffectAsync(id);
        var target = await _registers.ReadTargetAsync(id);
        return RequestRecord.Of(id, effect, target.Span);
    }

    /// <summary>The caller's answer does not depend on the outcome. If the sum is not stored, the gap stays for the next listing.</summary>
    private Task<ConsensusAnswer> StoreAsync(string group, TotalsGap gap, GapSum sum)
    {
        var fill = new GroupCommand.FillTotals(writes.Stamp(key: null, []), gap, sum);
        var key = new RegisterKey(ScalingGroupStateMachine.KindName, group);
        return consensus.ExecuteAsync(key, GroupCommandEncoding.Encode(fill), default);
    }
}
