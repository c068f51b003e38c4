using System.Collections.Immutable;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Health;
using ActorDist.Management.Commands;

namespace ActorDist.Autoscale.Monitoring;

/// <summary>Sums over all groups, with the problems of the first few that fail.</summary>
internal sealed record GroupTotals(int Groups, int Failing, long Desired, long Active, ImmutableList<string> Problems)
{
    public const string Check = "groups";
    private const int MaxProblems = 3;

    public static GroupTotals None { get; } = new(0, 0, 0, 0, []);

    public GroupTotals Add(string id, GroupState group)
    {
        var active = group.Active.Count();
        var problem = group switch
        {
            { IsPaused: true } => null,
            { Errors: [var error, ..] } => error.TrimEnd('.'),
            _ => GroupSize.Mismatch(group),
        };
        var problems = problem is null || Problems.Count == MaxProblems
            ? Problems
            : Problems.Add(TerminalText.Escape($"{id.Split('/')[0]}/{group.Configuration.Name}: {problem}."));
        return new GroupTotals(Groups + 1, Failing + (problem is null ? 0 : 1), Desired + group.Desired, Active + active, problems);
    }

    public HealthFinding Finding(bool hasCloud)
    {
        if (!hasCloud && Desired > 0)
        {
            return new(
                "cloud",
                HealthStatus.Warning,
                $"No cloud is configured, so no servers are created. The groups require {Desired}.",
                "Set actordist.autoscale.cloud.url or actordist.autoscale.cloud.openstack.cloud on every node.");
        }

        return Failing == 0
            ? new(Check, HealthStatus.Ok, $"No group is failing. {Active} of {Desired} desired servers are active.")
            : new(
                Check,
                HealthStatus.Warning,
                $"{Failing} of {Groups} groups cannot reach the desired size. {string.Join(' ', Problems)}",
                "See 'autoscale groups' and 'autoscale state -g GROUP'.");
    }
}
