using System.Collections.Concurrent;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Sends commands to a group's register, and wakes the group's owner afterwards.</summary>
internal sealed class GroupWrites(IConsensus consensus, IConvergence convergence, GroupReads reads, FixedNames names, TimeProvider time)
{
    private readonly ConcurrentDictionary<(string Scope, string Key), byte> _deciding = new();

    /// <summary>Stamps a command and executes it under an optional idempotency key.</summary>
    public Task<GroupAnswer> DecideAsync(string group, string? key, Func<CommandStamp, GroupCommand> command)
    {
        var asked = Fingerprint(command(default));
        return ExecuteAsync(group, command(Stamp(key, asked)), Keyed(key, asked));
    }

    /// <summary>
    /// Runs a request unless another with the same key is in progress on this node. In that case, the client must retry later.
    /// </summary>
    public async Task<GroupAnswer> OnceAsync(string scope, string? key, Func<Task<GroupAnswer>> decide)
    {
        if (key is not null && !_deciding.TryAdd((scope, key), 0))
            return new GroupAnswer(scope, OutcomeKind.Unknown, null, "a request with the same key is running") { IsInProgress = true };
        try
        {
            return await decide();
        }
        finally
        {
            if (key is not null)
                _deciding.TryRemove((scope, key), out _);
        }
    }

    /// <summary>Removes a group from its tenant's list, and returns whether that succeeded.</summary>
    public async Task<bool> ForgetAsync(string tenant, Guid groupId) => (await consensus.ExecuteAsync(
        TenantStateMachine.KeyOf(tenant), new TenantCommand.Remove(groupId).Encode(), default)).Outcome.Kind is OutcomeKind.Done;

    public CommandStamp Stamp(string? key, ReadOnlySpan<byte> body)
    {
        var (now, request) = (time.GetUtcNow().ToUnixTimeMilliseconds(), Guid.CreateVersion7());
        return key is null ? CommandStamp.Of(now, request) : CommandStamp.Of(now, request, key, body);
    }

    /// <summary>The group's name is left out, because a retry may address the group by its ID.</summary>
    private static byte[] Fingerprint(GroupCommand command) =>
        GroupCommandEncoding.Encode(command is GroupCommand.Scale scale ? scale with { ExpectedName = null } : command);

    /// <summary>Matches retries on the command without its stamp, because each retry has a new timestamp and request ID.</summary>
    public static OperationOptions Keyed(string? key, byte[] asked) => new(IdempotencyKey: key) { Request = asked };

    public async Task<GroupAnswer> ExecuteAsync(string group, GroupCommand command, OperationOptions options)
    {
        if (command is GroupCommand.Configure { Configuration.Name: var name } && await names.PrepareAsync(group, name) is { } error)
            return new GroupAnswer(group, OutcomeKind.Failed, null, error);

        // A proposer stores the former name only if the command has this field.
        if (command is GroupCommand.Configure configure)
            command = configure with { Added = configure.Added.With(AddedField.KeepsFormerName) };
        var outcome = (await consensus.ExecuteAsync(
            new RegisterKey(ScalingGroupStateMachine.KindName, group), GroupCommandEncoding.Encode(command), options)).Outcome;
        if (outcome.Name == NameVerdict.Reused)
            return new GroupAnswer(group, OutcomeKind.Done, new GroupReply(GroupOutcome.KeyReused, 0, 0, command.Stamp.RequestId), "");
        if (outcome.Kind is not OutcomeKind.Done)
        {
            if (outcome.Kind is OutcomeKind.Unknown)
                convergence.Wake(group);
            return new GroupAnswer(group, outcome.Kind, null, outcome.Reason ?? "");
        }

        var reply = GroupReply.Decode(outcome.Reply.Span);
        if (reply.RequestId != command.Stamp.RequestId)
            reply = reply with { IsReplay = true };
        if (reply.IsGone && group.IndexOf('/', StringComparison.Ordinal) is var slash and > 0)
            await ForgetAsync(group[..slash], Guid.Parse(group.AsSpan(slash + 1)));
        else
            convergence.Wake(group);

        // The name may have changed. If this write fails, the other nodes notice at the next rebuild of their index.
        if (command is GroupCommand.Configure && reply.Outcome == GroupOutcome.Done)
            await consensus.ExecuteAsync(TenantStateMachine.KeyOf(group.Split('/')[0]), new TenantCommand.Touch().Encode(), default);
        return new GroupAnswer(group, OutcomeKind.Done, reply, "")
        {
            RetryAfter = reply.Outcome == GroupOutcome.CooldownNotMet ? await CooldownLeftAsync(group, command) : null,
        };
    }

    /// <summary>The remaining cooldown that blocks a command, or null if it has expired.</summary>
    private async Task<TimeSpan?> CooldownLeftAsync(string name, GroupCommand command)
    {
        if (await reads.ReadAsync(name) is not { } group)
            return null;
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        var policy = command switch
        {
            GroupCommand.Execute execute => group.Policy(execute.PolicyId),
            GroupCommand.ExecuteWebhook execute => group.Policy(execute.PolicyId),
            _ => null,
        };
        var left = policy is null ? DesiredCapacity.CooldownLeftMs(group, now) : DesiredCapacity.CooldownLeftMs(group, policy, now);
        return left > 0 ? TimeSpan.FromMilliseconds(left) : null;
    }
}
