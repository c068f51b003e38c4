using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>Computes a group's next steps as a pure function of its desired state and the cloud's listing.</summary>
/// <remarks>
/// A converged group has an empty plan, and applying plans repeatedly reaches that state (invariant I10). To stay within the desired size,
/// a server is deleted before its replacement is created. Servers that are draining or cannot be deleted do not delay their replacements.
/// </remarks>
internal static class Planner
{
    /// <summary>Plans one round, assuming that the listing is up to date.</summary>
    /// <param name="goal">The desired state. It must be read before the servers are listed.</param>
    /// <param name="servers">The group's servers in the cloud.</param>
    /// <param name="spent">The client tokens of deleted servers, which must not be reused.</param>
    /// <param name="nowMs">The current time in Unix milliseconds.</param>
    /// <param name="limits">The limits of the round.</param>
    public static ConvergencePlan Plan(
        ConvergenceGoal goal, IReadOnlyList<CloudServer> servers, IReadOnlySet<string> spent, long nowMs, PlanLimits limits) =>
        Plan(goal, servers, spent, nowMs, limits, ListingGap.None);

    /// <summary>Plans one round.</summary>
    /// <param name="goal">The desired state. It must be read before the servers are listed.</param>
    /// <param name="servers">The group's servers in the cloud.</param>
    /// <param name="spent">The client tokens of deleted servers, which must not be reused.</param>
    /// <param name="nowMs">The current time in Unix milliseconds.</param>
    /// <param name="limits">The limits of the round.</param>
    /// <param name="gap">The recent changes that the listing does not show yet.</param>
    public static ConvergencePlan Plan(
        ConvergenceGoal goal, IReadOnlyList<CloudServer> servers, IReadOnlySet<string> spent, long nowMs, PlanLimits limits, ListingGap gap)
    {
        var sorted = Sort(goal, servers, nowMs, limits, gap);
        var (leaving, staying) = (sorted.Leaving, sorted.Staying);
        var victims = Victims(goal, staying, out var shortOf);
        var attaches = staying
            .Where(server => ServerDestinies.Of(server.Status) is ServerDestiny.Available)
            .SelectMany(server => server.Unserved.Select(balancer => (PlanStep)new PlanStep.Attach(server, balancer)))
            .ToArray();

        // An unreachable server may or may not exist. It prevents a creation, but never causes a deletion.
        var unreachable = servers.Where(server => server.IsUnreachable).Select(server => server.Id).ToArray();
        var unseen = gap.Created.Count + unreachable.Count(id => !goal.Victims.Contains(id) && !goal.Disowned.Contains(id));
        var missing = Math.Max(0, goal.Desired - staying.Count - unseen);
        var existing = unseen + servers.Count(server => !server.IsUnreachable && !gap.Stuck.Contains(server.Id) &&
            ServerDestinies.Of(server, goal) is not (ServerDestiny.Ignore or ServerDestiny.Gone) && !gap.Lingering.Contains(server.Id));
        var creates = Math.Max(0, Math.Min(missing, goal.Desired - existing + sorted.Draining));
        var steps = leaving.Where(IsDue).Take(limits.MaxDeletes)
            .Concat(attaches.Where(IsDue).Take(limits.MaxDeletes))
            .Concat(Creates(goal, servers, spent.Concat(gap.Created), Math.Min(creates, limits.MaxCreates)))
            .ToArray();
        return new ConvergencePlan(
            victims,
            steps,
            gap.Created.Count + sorted.Going + sorted.Draining + staying.Count(server => ServerDestinies.Of(server.Status) is ServerDestiny.Wait or ServerDestiny.WaitWithTimeout),
            leaving.Count + attaches.Length + missing + unreachable.Length - steps.Length,
            shortOf)
        {
            Unsettled = [.. leaving.Concat(attaches).Select(step => step.ServerId!)],
        };

        bool IsDue(PlanStep step) => !gap.Deferred.Contains(step.ServerId!);
    }

    /// <summary>Separates the servers that must be removed in any case from those that count toward the desired size.</summary>
    private static Sorted Sort(ConvergenceGoal goal, IReadOnlyList<CloudServer> servers, long nowMs, PlanLimits limits, ListingGap gap)
    {
        var leaving = new List<PlanStep>();
        var staying = new List<CloudServer>();
        var (draining, going) = (0, 0);
        foreach (var server in servers.Where(server => !server.IsUnreachable))
        {
            var destiny = ServerDestinies.Of(server, goal);
            if (destiny is ServerDestiny.Gone)
            {
                // The server no longer exists, but load balancers may still route to it.
                leaving.AddRange(Detaches(server));
            }
            else if (gap.Deleted.Contains(server.Id))
            {
                going++;
            }
            else if (goal.Disowned.Contains(server.Id))
            {
                leaving.Add(new PlanStep.Disown(server));
            }
            else if (goal.Victims.Contains(server.Id))
            {
                var drains = destiny is ServerDestiny.Available or ServerDestiny.Avoid && IsServing(server, nowMs);
                draining += drains ? 1 : 0;
                leaving.AddRange(drains ? Drains(server) : Goes(server, "selected for removal"));
            }
            else if (destiny is ServerDestiny.Delete)
            {
                leaving.AddRange(Goes(server, $"its state is {server.Status}{(server.Fault.Length > 0 ? $": {server.Fault}" : "")}"));
            }
            else if (destiny is ServerDestiny.WaitWithTimeout && nowMs - server.CreatedMs >= limits.BuildTimeout.TotalMilliseconds)
            {
                leaving.AddRange(Goes(server, $"it was not built within {limits.BuildTimeout.TotalSeconds:0.###} s"));
            }
            else if (server.Status is ServerStatus.Error)
            {
                // It is protected, so it only leaves its load balancers.
                leaving.AddRange(Detaches(server));
            }
            else if (destiny is not ServerDestiny.Ignore)
            {
                staying.Add(server);
            }
        }

        return new Sorted(leaving, staying, draining, going);
    }

    /// <summary>Whether a server still needs to drain. Draining ends when its connections have closed or the timeout has passed.</summary>
    private static bool IsServing(CloudServer server, long nowMs) => server.Balancing.DrainingSeconds > 0 && server.Nodes.Any(node =>
        !node.IsDraining || (node.Connections > 0 && nowMs - node.ChangedMs < server.Balancing.DrainingSeconds * 1000L));

    private static IEnumerable<PlanStep> Drains(CloudServer server) => server.Nodes.Where(node => !node.IsDraining)
        .Select(node => new PlanStep.Drain(server, new LoadBalancer(node.Balancer, node.Port)));

    /// <summary>Detaches a server before deleting it, so that no load balancer routes to a deleted server.</summary>
    private static IEnumerable<PlanStep> Goes(CloudServer server, string reason) =>
        server.Nodes.Count > 0 ? Detaches(server) : [new PlanStep.Delete(server, reason)];

    private static IEnumerable<PlanStep> Detaches(CloudServer server) => server.Nodes.Select(node => new PlanStep.Detach(server, node.Balancer));

    /// <summary>Selects the surplus servers, starting with those not in service. The configured deletion order only breaks ties.</summary>
    private static string[] Victims(ConvergenceGoal goal, List<CloudServer> staying, out int shortOf)
    {
        var tooMany = Math.Max(0, staying.Count - goal.Desired);
        if (tooMany == 0)
        {
            shortOf = 0;
            return [];
        }

        var victims = staying
            .Where(server => goal.IsDeleting || !goal.Protected.Contains(server.Id))
            .OrderBy(ServerDestinies.IsInService)
            .ThenBy(server => !ServerDestinies.IsInService(server) && server.Nodes.Any(node => !node.IsDraining))
            .ThenBy(server => Rank(ServerDestinies.Of(server.Status)))
            .ThenBy(server => goal.Order is DeletionOrder.OldestLaunchFirst ? server.LaunchVersion : 0)
            .ThenBy(server => goal.Order is DeletionOrder.NewestFirst ? -server.CreatedMs : server.CreatedMs)
            .ThenBy(server => server.Id, StringComparer.Ordinal)
            .Take(tooMany)
            .Select(server => server.Id)
            .ToArray();
        shortOf = tooMany - victims.Length;
        return victims;
    }

    private static int Rank(ServerDestiny destiny) => destiny switch
    {
        ServerDestiny.WaitWithTimeout => 0,
        ServerDestiny.Wait => 1,
        ServerDestiny.Avoid => 2,
        _ => 3,
    };

    /// <summary>
    /// Plans create calls with the lowest unused ordinals, so that a call whose response was lost is retried with the same token.
    /// </summary>
    private static IEnumerable<PlanStep> Creates(
        ConvergenceGoal goal, IReadOnlyList<CloudServer> servers, IEnumerable<string> used, int count)
    {
        if (count == 0)
        {
            yield break;
        }

        var taken = servers.Select(server => server.Token).Concat(used).ToHashSet(StringComparer.Ordinal);
        for (var ordinal = 0; count > 0; ordinal++)
        {
            var token = OperationToken.Of(goal.Version, goal.LaunchVersion, ordinal);
            if (!taken.Contains(token))
            {
                count--;
                yield return new PlanStep.Create(
                    ordinal,
                    new ServerOrder(token, $"{goal.ServerName}-{token}", goal.LaunchVersion, goal.Launch) { Balancing = goal.Balancing });
            }
        }
    }

    /// <summary>A group's servers, classified for planning.</summary>
    /// <param name="Leaving">The steps for servers that are being removed.</param>
    /// <param name="Staying">The servers that count toward the desired size.</param>
    /// <param name="Draining">The number of servers that are still draining.</param>
    /// <param name="Going">The number of deleted servers that are still listed.</param>
    private sealed record Sorted(List<PlanStep> Leaving, List<CloudServer> Staying, int Draining, int Going);
}
