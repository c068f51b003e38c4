using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>The target of a request, with names resolved to IDs.</summary>
/// <param name="Outcome"><c>Done</c>, or the outcome that says which part was not found.</param>
/// <param name="Group">The group as <c>TENANT/ID</c>, or an empty string if it was not found.</param>
/// <param name="Policy">The policy ID, if the request named a policy.</param>
/// <param name="Webhook">The webhook ID, if the request named a webhook.</param>
internal sealed record Addressee(GroupOutcome Outcome, string Group = "", Guid Policy = default, Guid Webhook = default);
