using System.Text;
using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Implements the owner's register operations as commands to <see cref="ScalingGroupStateMachine"/>.</summary>
internal sealed class RegisterGroupRecords(IConsensus consensus, ILedgerSettlement settlement, TimeProvider time) : IGroupRecords
{
    private const int ClaimTries = 3;
    private const int MaxNameLetters = 40;
    private static readonly byte[] Get = GroupCommandEncoding.Encode(new GroupCommand.Get());

    /// <inheritdoc/>
    public async Task<RecordReply> ClaimAsync(string group)
    {
        var reply = await ReadAsync(group);
        for (var tries = 0; tries < ClaimTries && reply.Outcome is RecordOutcome.Done; tries++)
        {
            var epoch = reply.Epoch + 1;
            var claimed = await ExecuteAsync(group, new GroupCommand.Claim(Stamp(), epoch));
            if (claimed.Outcome is not (RecordOutcome.Done or RecordOutcome.Stale))
            {
                return claimed;
            }

            // Read again: the goal may have changed, or another owner may have claimed the group in the meantime.
            reply = await ReadAsync(group);
            if (claimed.Outcome is RecordOutcome.Done && reply.Outcome is RecordOutcome.Done)
            {
                return reply.Epoch == epoch ? reply : new RecordReply(RecordOutcome.Stale);
            }
        }

        return reply.Outcome is RecordOutcome.Done ? new RecordReply(RecordOutcome.Failed, Error: "other nodes keep claiming the group") : reply;
    }

    /// <inheritdoc/>
    public async Task<RecordReply> ReadAsync(string group)
    {
        var answer = await consensus.ExecuteAsync(KeyOf(group), Get, new OperationOptions(ReadMode.Linearizable));
        return ReplyOf(answer.Outcome) ?? (answer.Outcome.Reply.IsEmpty
            ? new RecordReply(RecordOutcome.Gone)
            : Goal(GroupStateEncoding.Decode(answer.Outcome.Reply)) with { RegisterVersion = answer.Outcome.Version ?? 0 });
    }

    /// <inheritdoc/>
    public async Task<RecordReply> MarkDirtyAsync(string group, ConvergerOutput.MarkDirty command) =>
        await ThenReadAsync(group, await ExecuteAsync(group, new GroupCommand.Converge(Stamp())));

    /// <inheritdoc/>
    public async Task<RecordReply> RecordVictimsAsync(string group, ConvergerOutput.RecordVictims command)
    {
        // Report the servers first, because the register rejects victims that it does not know.
        var reported = await ReportAsync(group, command.Epoch, command.Version, command.Servers, command.Errors, command.Victims);
        if (reported.Outcome is not RecordOutcome.Done)
            return reported;

        var victims = new GroupCommand.RecordVictims(Stamp(), command.Epoch, GroupCommand.RecordVictims.AnyVersion, command.Victims);
        return await ThenReadAsync(group, await ExecuteAsync(group, victims));
    }

    /// <inheritdoc/>
    public async Task<RecordReply> SettleAsync(string group, ConvergerOutput.Settle command)
    {
        var reported = await ReportAsync(group, command.Epoch, command.Version, command.Servers, command.Errors, victims: []);
        if (reported.Outcome is not RecordOutcome.Done || !command.IsConverged)
        {
            return await ThenReadAsync(group, reported);
        }

        // The next command removes a group that is being deleted. Such a group applies no more requests, so its ledger is complete.
        if (command.IsDeleting && await SettleLedgerAsync(group) is { } failure)
            return failure;

        var cleared = await ExecuteAsync(group, new GroupCommand.ClearDirty(Stamp(), command.Epoch, command.Version));
        return cleared.Outcome is RecordOutcome.Failed ? await ReadAsync(group) : await ThenReadAsync(group, cleared);
    }

    /// <inheritdoc/>
    public async Task<RecordReply> FireAsync(string group, Occurrence occurrence)
    {
        var (schedule, at) = (occurrence.Schedule, occurrence.AtMs);
        var fired = await ExecuteAsync(
            group, new GroupCommand.FireSchedule(Stamp(), schedule.PolicyId, schedule.Version, at) { SkipNote = occurrence.SkipNote });
        return fired.Outcome is RecordOutcome.Failed or RecordOutcome.Done ? await ReadAsync(group) : fired;
    }

    /// <inheritdoc/>
    Task<RecordReply> IGroupRecords.SkipAsync(string group, Occurrence expired) => FireAsync(group, expired);

    /// <inheritdoc/>
    public async Task<GroupNeeds> NeedsAsync(string group)
    {
        var outcome = (await consensus.ExecuteAsync(KeyOf(group), Get, new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (outcome.Kind is not OutcomeKind.Done)
        {
            // The read failed, so let the owner check.
            return GroupNeeds.Convergence;
        }

        var state = outcome.Reply.IsEmpty ? null : GroupStateEncoding.Decode(outcome.Reply);
        return state is null ? GroupNeeds.Nothing
            : state.NeedsConvergence ? GroupNeeds.Convergence
            : state.Policies.Any(policy => policy.Draft.Schedule is not null) ? GroupNeeds.Attention
            : GroupNeeds.Nothing;
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> ListAsync(string after, int limit)
    {
        var keys = await consensus.ListAsync(ScalingGroupStateMachine.KindName, after, limit);
        return [.. keys.Select(key => key.Text[(ScalingGroupStateMachine.KindName.Length + 1)..])];
    }

    internal static ConvergenceGoal GoalOf(GroupState state) => new(state.Desired, state.DirtyVersion, state.IsDirty)
    {
        IsPaused = state.IsPaused,
        IsDeleting = state.Status is GroupStatus.Deleting,
        Order = state.Configuration.Order,
        LaunchVersion = state.LaunchVersion,
        Launch = Encoding.UTF8.GetString(state.Launch.Span),
        Balancing = LaunchBalancing.Of(state.Launch.Span),
        ServerName = ServerNameOf(state.Configuration.Name),
        Servers = [.. state.Servers.Items.Select(ServerOf)],
        HasErrors = state.Errors.Count > 0,
        Victims = [.. state.Servers.Items.Where(server => server.Doom is ServerDoom.Delete).Select(server => server.Id)],
        Disowned = [.. state.Servers.Items.Where(server => server.Doom is ServerDoom.Disown).Select(server => server.Id)],
        Protected = [.. state.Servers.Items.Where(server => server.IsProtected).Select(server => server.Id)],
        Schedules = [.. GroupSchedule.Of(state)],
    };

    private static RecordReply Goal(GroupState state) => new(RecordOutcome.Done, state.Fence, GoalOf(state));

    private static RegisterKey KeyOf(string group) => new(ScalingGroupStateMachine.KindName, group);

    /// <summary>Derives a server name prefix from a group name. Characters other than ASCII letters and digits become hyphens.</summary>
    private static string ServerNameOf(string name)
    {
        var letters = new string([.. name.Take(MaxNameLetters).Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : '-')]).Trim('-');
        return letters.Length > 0 ? letters : "server";
    }

    private static CloudServer ServerOf(GroupServer server) => new(
        server.Id,
        server.Phase switch
        {
            ServerPhase.Active => ServerStatus.Active,
            ServerPhase.Pending => ServerStatus.Build,
            _ => ServerStatus.Error,
        },
        Token: "",
        server.CreatedMs,
        server.LaunchVersion);

    internal static ServerPhase PhaseOf(CloudServer server) => ServerDestinies.Of(server.Status) switch
    {
        _ when ServerDestinies.IsInService(server) => ServerPhase.Active,
        // The register must count a stopped server, because the planner does if it is protected.
        _ when server.Status is ServerStatus.Shutoff => ServerPhase.Pending,
        ServerDestiny.Available or ServerDestiny.Avoid or ServerDestiny.Wait or ServerDestiny.WaitWithTimeout => ServerPhase.Pending,
        _ => ServerPhase.Failed,
    };

    /// <summary>Converts a failed or unknown outcome to a reply. Returns null on success.</summary>
    private static RecordReply? ReplyOf(in Outcome outcome) => outcome.Kind switch
    {
        OutcomeKind.Done => null,
        OutcomeKind.Failed => new RecordReply(RecordOutcome.Failed, Error: outcome.Reason ?? "the register rejected the command"),
        _ => new RecordReply(RecordOutcome.Unknown, Error: outcome.Reason ?? "the register did not answer"),
    };

    private async Task<RecordReply> ReportAsync(
        string group, long epoch, long version, IReadOnlyList<CloudServer> servers, IReadOnlyList<string> errors, IReadOnlyList<string> victims)
    {
        var present = servers.Where(server => ServerDestinies.Of(server.Status) is not ServerDestiny.Gone).ToArray();
        if (present.Length > GroupLimits.MaxServers)
        {
            // A server that is left out of the report loses its protection, and cannot be chosen for deletion.
            var read = await ReadAsync(group);
            if (read.Goal is not { } goal)
                return read;
            var marked = goal.Protected.Concat(goal.Disowned).Concat(goal.Victims).ToHashSet(StringComparer.Ordinal);
            var chosen = victims.ToHashSet(StringComparer.Ordinal);
            present = [.. present.OrderBy(server => (!marked.Contains(server.Id), !chosen.Contains(server.Id))).Take(GroupLimits.MaxServers)];
        }

        var reported = ServerSet.Of(present.Select(server => new GroupServer(server.Id, server.CreatedMs, PhaseOf(server), server.LaunchVersion)));
        const int Shown = GroupLimits.MaxErrors - 1;
        if (errors.Count > GroupLimits.MaxErrors)
            errors = [.. errors.Take(Shown), $"{errors.Count - Shown} more errors are in the log of the node that owns the group."];
        return await ExecuteAsync(group, new GroupCommand.ReportServers(Stamp(), epoch, version, reported, errors));
    }

    /// <summary>Returns null on success.</summary>
    private async Task<RecordReply?> SettleLedgerAsync(string group)
    {
        try
        {
            await settlement.SettleAsync(group);
            return null;
        }
        catch (QuorumUnavailableException e)
        {
            return new RecordReply(RecordOutcome.Unknown, Error: e.Message);
        }
    }

    private async Task<RecordReply> ThenReadAsync(string group, RecordReply reply) =>
        reply.Outcome is RecordOutcome.Done ? await ReadAsync(group) : reply;

    private async Task<RecordReply> ExecuteAsync(string group, GroupCommand command)
    {
        var answer = await consensus.ExecuteAsync(KeyOf(group), GroupCommandEncoding.Encode(command), default);
        if (ReplyOf(answer.Outcome) is { } unanswered)
        {
            return unanswered;
        }

        var reply = GroupReply.Decode(answer.Outcome.Reply.Span);
        if (reply.IsGone)
        {
            // Best effort. A leftover entry is cleaned up when the tenant reaches its group limit.
            var slash = group.IndexOf('/', StringComparison.Ordinal);
            await consensus.ExecuteAsync(
                TenantStateMachine.KeyOf(group[..slash]), new TenantCommand.Remove(Guid.Parse(group.AsSpan(slash + 1))).Encode(), default);
        }

        return reply switch
        {
            { IsGone: true } => new RecordReply(RecordOutcome.Gone),
            { Outcome: GroupOutcome.Done } => new RecordReply(RecordOutcome.Done),
            { Outcome: GroupOutcome.Fenced } => new RecordReply(RecordOutcome.Stale),
            { Outcome: GroupOutcome.NoSuchGroup } => new RecordReply(RecordOutcome.Gone),
            _ => new RecordReply(RecordOutcome.Failed, Error: $"the register refused {command.GetType().Name}: {reply.Outcome}"),
        };
    }

    private CommandStamp Stamp() => CommandStamp.Of(time.GetUtcNow().ToUnixTimeMilliseconds(), Guid.CreateVersion7());
}
