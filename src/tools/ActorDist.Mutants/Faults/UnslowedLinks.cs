using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Table;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Mutants.Faults;

/// <summary>Broken: requests to slow a link succeed, but the rule is removed at once.</summary>
internal sealed class UnslowedLinks(NodeFaults links) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        links.Changed += OnChanged;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        links.Changed -= OnChanged;
        return Task.CompletedTask;
    }

    private void OnChanged(object? sender, EventArgs e)
    {
        LinkFault[] slow = [.. links.Rules().Where(fault => fault.Rule.IsSlow)];
        if (slow.Length > 0)
            links.Apply([.. slow.Select(fault => fault with { Rule = LinkRule.Pass })]);
    }
}
