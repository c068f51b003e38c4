using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;

namespace ActorDist.Autoscale.Requests;

/// <summary>Applies a change once if a client sends it both as a scaling request and under the same ID as an idempotency key.</summary>
/// <param name="groups">The groups.</param>
/// <param name="consensus">The replicated state machines.</param>
/// <param name="time">The clock.</param>
/// <param name="finish">Finishes an interrupted request, and returns the error if there is one.</param>
internal sealed class RequestIdGuard(GroupStore groups, IConsensus consensus, TimeProvider time, Func<ScalingEffect, Task<string?>> finish)
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly RequestAnswers _answers = new(groups, consensus, time);

    /// <summary>
    /// Runs before a group is scaled under an idempotency key, and tries to store a key marker in the register of that ID. If a scaling
    /// request has already claimed the ID, its result answers this call. Otherwise the marker makes any later request use the same
    /// idempotency key.
    /// </summary>
    /// <returns>Null if the caller may send its command to the group.</returns>
    public async Task<GroupAnswer?> CheckAsync(string group, string sentKey, GroupCommand.Scale command)
    {
        var key = SentKey.Unquoted(sentKey);
        var change = command.Change;
        var name = command.ExpectedName;

        // A generated key serves a single call, so it gets no marker. A request with such an ID is always keyed instead.
        if (GeneratedKey.Is(key) || new ScalingRequest(key, group, change).Validate() is not null)
            return null;
        try
        {
            var asked = new ScalingEffect(key, group, change);
            var record = await _registers.MarkAsync(KeyMarker.Of(asked, time.GetUtcNow().ToUnixTimeMilliseconds()));
            if (record.Target is not { } claimed)
                return null;

            // On the same group, the idempotency key already deduplicates a keyed request, so only a claim needs handling here. On a
            // different group, the call is a retry if it used the same name and that name has since been reassigned.
            var isSameGroup = string.Equals(claimed.Group, group, StringComparison.Ordinal);
            var isSameName = name is not null && (claimed.Tenant, claimed.Name) == (group.Split('/')[0], name);
            var isRetry = isSameGroup ? record.Claim is not null : isSameName;
            if (!isRetry)
                return null;

            // Releases without markers stored keys in spite of a claim. Such a call keeps its own answer.
            if (await groups.Reads.FindReplyAsync(group, key, change) is not null)
                return null;
            if (claimed.Effect.Change != change)
                return new GroupAnswer(group, OutcomeKind.Done, new(GroupOutcome.KeyReused, 0, 0, RequestAnswers.ResponseId(key)), "");
            var error = record.State is RequestState.Claimed or RequestState.Keyed ? await finish(claimed.Effect) : null;
            if (await _registers.ReadEffectAsync(key) is { } standing && standing != claimed.Effect)
                return null;

            var report = await _answers.FindAsync(claimed.Effect, isRepeat: true);
            if (report?.Answer is { } answer && string.Equals(answer.Group, claimed.Group, StringComparison.Ordinal))
                return answer;
            return new GroupAnswer(group, OutcomeKind.Unknown, null, error is [_, ..] ? error : $"request {key} moved to another group");
        }
        catch (QuorumUnavailableException e)
        {
            return new GroupAnswer(group, OutcomeKind.Unknown, null, e.Message);
        }
    }
}
