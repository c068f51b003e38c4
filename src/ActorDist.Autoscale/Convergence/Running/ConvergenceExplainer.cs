using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Performs a dry run of a group's next convergence round.</summary>
/// <param name="settings">The convergence settings.</param>
/// <param name="time">The clock.</param>
/// <param name="cloud">The cloud, or null if none is configured.</param>
internal sealed class ConvergenceExplainer(ConvergenceSettings settings, TimeProvider time, ICloud? cloud = null)
{
    /// <summary>Lists the group's servers and plans a round without executing it.</summary>
    /// <param name="name">The group, as <c>TENANT/ID</c>.</param>
    /// <param name="group">The group's current state.</param>
    /// <param name="cancellation">Cancels the listing.</param>
    public async Task<ConvergenceExplanation> ExplainAsync(string name, GroupState group, CancellationToken cancellation)
    {
        if (cloud is null)
            return WithoutListing(group, "No cloud is configured (actordist.autoscale.cloud.url), so no servers are created.");
        var goal = RegisterGroupRecords.GoalOf(group);
        var listing = await ServerInventory.ReadAsync(cloud, name, goal.Servers, cancellation);
        if (listing.Error is { } error)
            return WithoutListing(group, $"The cloud did not list the servers: {error}");
        var plan = Planner.Plan(
            goal,
            listing.Servers,
            new HashSet<string>(StringComparer.Ordinal),
            listing.AtMs ?? time.GetUtcNow().ToUnixTimeMilliseconds(),
            settings.Converger.Plan);
        return new ConvergenceExplanation(
            listing.Servers.Count,
            [.. plan.NewVictims.Select(server => $"delete {server}: above the desired size"), .. plan.Steps.Select(step => step.Words)],
            plan.Waiting,
            plan.Postponed,
            NoteOf(group, plan, listing.Servers));
    }

    private static ConvergenceExplanation WithoutListing(GroupState group, string reason)
    {
        var surplus = GroupSize.SurplusNote(GroupSize.ProtectedSurplus(group));
        return new ConvergenceExplanation(null, [], 0, 0, surplus is null ? reason : $"{surplus}. {reason}");
    }

    private static string NoteOf(GroupState group, ConvergencePlan plan, IReadOnlyList<CloudServer> servers)
    {
        if (group.IsPaused)
            return "The group is paused: nothing is done until it is resumed.";
        if (GroupSize.SurplusNote(plan.Short) is { } surplus)
            return $"{surplus}.";
        if (!plan.IsConverged)
            return plan.Waiting > 0 ? $"Waiting for {plan.Waiting} servers." : string.Join(' ', group.Errors);

        var running = servers.Count(ServerDestinies.IsInService);
        return running < group.Desired
            ? $"Nothing is left to do, but {GroupSize.ShortfallNote(running, group.Desired)}."
            : "The group has converged.";
    }
}

/// <summary>The result of a convergence dry run.</summary>
/// <param name="Servers">The number of servers in the cloud, or null if they could not be listed.</param>
/// <param name="Steps">Descriptions of the next steps, including newly selected deletions.</param>
/// <param name="Waiting">The number of servers that the planner is waiting for.</param>
/// <param name="Postponed">The number of steps left for later rounds.</param>
/// <param name="Note">Additional status, such as the reason that the group makes no progress.</param>
internal sealed record ConvergenceExplanation(int? Servers, IReadOnlyList<string> Steps, int Waiting, int Postponed, string Note);
