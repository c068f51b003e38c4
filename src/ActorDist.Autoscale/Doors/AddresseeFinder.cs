using System.Text;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Finds whom names mean. A key is remembered by the group that did the change, and a name may stand for another group or policy when the request comes again, or for
/// none: so under a key they mean what they meant the first time.
/// </summary>
internal sealed class AddresseeFinder(GroupFinder groups, GroupReads reads, NamedEffects? effects)
{
    /// <inheritdoc cref="ScalingGroups.AddresseeAsync"/>
    public async Task<Addressee> FindAsync(string group, string? policy, string? webhook, string? key)
    {
        if (key is null || effects is null)
            return await LookAsync(group, policy, webhook);
        Addressee? found = null;
        var choice = await effects.ChooseAsync($"addressee of {group}\n{policy}\n{webhook}", key, request: default, async () =>
        {
            found = await LookAsync(group, policy, webhook);
            return found.Outcome == GroupOutcome.Done ? Encoding.UTF8.GetBytes($"{found.Group} {found.Policy} {found.Webhook}") : [];
        });
        if (choice.Standing != ClaimStanding.Answered)
            throw new QuorumUnavailableException(choice.Reason);
        return Encoding.UTF8.GetString(choice.Answer.Span).Split(' ') is [var name, var policyId, var webhookId]
            ? new Addressee(GroupOutcome.Done, name, Guid.Parse(policyId), Guid.Parse(webhookId))
            : found!;
    }

    private async Task<Addressee> LookAsync(string group, string? policy, string? webhook)
    {
        if (await groups.FindAsync(group) is not { } name)
            return new Addressee(GroupOutcome.NoSuchGroup);
        if (policy is null)
            return new Addressee(GroupOutcome.Done, name);
        if (await reads.ReadAsync(name) is not { } state)
            return new Addressee(GroupOutcome.NoSuchGroup);
        if (Called.Find(state.Policies, policy, one => one.Id, one => one.Draft.Name, "policies") is not { } meant)
            return new Addressee(GroupOutcome.NoSuchPolicy, name);
        return webhook is null ? new Addressee(GroupOutcome.Done, name, meant.Id)
            : Called.Find(meant.Webhooks, webhook, one => one.Id, one => one.Name, "webhooks") is { } hook ? new Addressee(GroupOutcome.Done, name, meant.Id, hook.Id)
            : new Addressee(GroupOutcome.NoSuchWebhook, name, meant.Id);
    }
}
