using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.Doors;

/// <summary>Whom a request is for, by IDs.</summary>
/// <param name="Outcome">Done, or which of them there is not.</param>
/// <param name="Group">The group, <c>TENANT/ID</c>; empty where there is none.</param>
/// <param name="Policy">Its policy, where one was named.</param>
/// <param name="Webhook">The policy's webhook, where one was named.</param>
public sealed record Addressee(GroupOutcome Outcome, string Group = "", Guid Policy = default, Guid Webhook = default);
