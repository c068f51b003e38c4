using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Webhooks;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Maintains the index from a webhook's capability to its group and policy.</summary>
internal sealed class GroupWebhooks(IConsensus consensus, GroupReads reads, GroupWrites writes)
{
    /// <summary>Looks up the hash of a capability. Returns null if there is no such webhook.</summary>
    public async Task<WebhookPlace?> FindAsync(byte[] hash)
    {
        var found = (await consensus.ExecuteAsync(
            WebhookStateMachine.KeyOf(hash), WebhookStateMachine.Get(), new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (found.Kind is not OutcomeKind.Done)
            throw new QuorumUnavailableException(found.Reason ?? "the webhook could not be looked up");
        return found.Reply.IsEmpty ? null : WebhookPlace.Decode(found.Reply.Span);
    }

    /// <inheritdoc cref="ScalingGroups.AddWebhooksAsync"/>
    public Task<GroupAnswer> AddAsync(string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks) =>
        writes.OnceAsync($"{tenant}/{groupId}", key, () => PlaceAndAddAsync(tenant, groupId, policyId, key, webhooks));

    private async Task<GroupAnswer> PlaceAndAddAsync(
        string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks)
    {
        var name = $"{tenant}/{groupId}";
        var probe = new GroupCommand.AddWebhooks(default, policyId, webhooks);
        var asked = GroupCommandEncoding.Encode(probe);
        var stamp = writes.Stamp(key, asked);
        if (await reads.ReadAsync(name) is not { } group)
            return new GroupAnswer(name, OutcomeKind.Done, new GroupReply(GroupOutcome.NoSuchGroup, 0, 0, stamp.RequestId), "");

        // Write the index entries first. An entry without a webhook is harmless, but a webhook without an entry is unreachable.
        (Guid Id, RegisterKey Place)[] places = [.. Enumerable.Range(0, webhooks.Count).Select(i => DerivedId.Of(stamp.RequestId, i))
            .Select(id => (id, WebhookStateMachine.KeyOf(WebhookCapability.HashOf(WebhookCapability.Of(group.Secret.Span, id)))))];
        foreach (var (id, place) in places)
        {
            var put = (await consensus.ExecuteAsync(
                place, WebhookStateMachine.Put(new WebhookPlace(tenant, groupId, policyId, id)), default)).Outcome;
            if (put.Kind is not OutcomeKind.Done)
                return new GroupAnswer(name, put.Kind, null, put.Reason ?? "");
        }

        var answer = await writes.ExecuteAsync(name, probe with { Stamp = stamp }, GroupWrites.Keyed(key, asked));
        if (answer.Reply is { } reply && (reply.Outcome != GroupOutcome.Done || reply.IsReplay))
        {
            foreach (var (_, place) in places)
                await consensus.ExecuteAsync(place, WebhookStateMachine.Remove(), default);
        }

        return answer;
    }
}
