using System.Net.Sockets;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed.Links;

/// <summary>Breaks links by the fault switch of the nodes themselves, which needs no rights: every node that runs is told its part.</summary>
/// <param name="nodes">The nodes.</param>
internal sealed class FaultSwitchLinks(Func<IReadOnlyList<NodeProcess>> nodes) : ILinks
{
    private LinkLosses? _losses;

    /// <inheritdoc/>
    public async Task BreakAsync(LinkFault fault, CancellationToken cancellation)
    {
        var rules = fault.On([.. nodes().Select(node => node.Name)]).Select(link => fault.Rule(link.From, link.To)).ToList();
        var seen = await TellAsync("apply the link faults", (node, token) => node.BreakAsync(rules, token), cancellation);
        _losses ??= new LinkLosses(seen);
        _losses.Look(seen);
    }

    /// <inheritdoc/>
    public async Task<string?> LookAsync(CancellationToken cancellation)
    {
        var seen = await Task.WhenAll(nodes().Where(node => node.State == NodeState.Running).Select(LookOneAsync));
        _losses?.Look(seen.SelectMany(links => links));
        return _losses?.InWords;

        async Task<IReadOnlyList<LinkSight>> LookOneAsync(NodeProcess node)
        {
            try
            {
                return (await new NodeSwitch(node).LookAsync(cancellation)).Links;
            }
            catch (HttpRequestException)
            {
                // It ends, or is busy: the next look may find it.
                return [];
            }
        }
    }

    /// <inheritdoc/>
    public async Task<string?> HealAsync(CancellationToken cancellation)
    {
        var seen = await TellAsync("heal the links", (node, token) => node.HealAsync(token), cancellation);
        _losses?.Look(seen);
        var lost = _losses?.InWords;
        _losses = null;
        return lost;
    }

    private async Task<IReadOnlyList<LinkSight>> TellAsync(
        string what, Func<NodeSwitch, CancellationToken, Task<NodeSight>> tellAsync, CancellationToken cancellation)
    {
        var seen = await Task.WhenAll(nodes().Where(node => node.State == NodeState.Running).Select(TellOneAsync));
        return [.. seen.SelectMany(links => links)];

        async Task<IReadOnlyList<LinkSight>> TellOneAsync(NodeProcess node)
        {
            try
            {
                return (await tellAsync(new NodeSwitch(node), cancellation)).Links;
            }
            catch (HttpRequestException e) when (e.GetBaseException() is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
            {
                // Its door is not open yet, or not any more, as of one that was cut off and ends itself: no link of its is broken.
                return [];
            }
            catch (HttpRequestException e)
            {
                throw new ClusterException($"Could not {what} on {node.Name}: {e.Message}", e);
            }
        }
    }
}
