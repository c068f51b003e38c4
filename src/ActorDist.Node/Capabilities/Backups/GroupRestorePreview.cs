using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Backups;
using ActorDist.Core.Consensus;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>Lists the servers that a restored scaling group would create and delete, using the planner that reconciliation uses.</summary>
internal sealed class GroupRestorePreview(ConvergenceExplainer explainer) : IRestorePreview
{
    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> EffectsAsync(RegisterKey key, ReadOnlyMemory<byte> content, CancellationToken cancellation)
    {
        if (key.Kind is not ScalingGroupStateMachine.KindName)
            return [];
        var group = GroupStateEncoding.Decode(content);
        var plan = await explainer.ExplainAsync(key.Text[(key.Kind.Length + 1)..], group, cancellation);
        string[] lines =
        [
            plan.Servers is { } servers ? $"group '{group.Configuration.Name}' has {servers} servers, the backup requires {group.Desired}" : "",
            .. plan.Steps,
            plan.Postponed > 0 ? $"{plan.Postponed} more steps in later rounds" : "",
            plan.Note,
        ];
        return Array.FindAll(lines, line => line.Length > 0);
    }
}
