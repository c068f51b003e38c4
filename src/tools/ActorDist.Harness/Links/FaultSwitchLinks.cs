using System.Diagnostics;
using System.Net.Sockets;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Links;

/// <summary>Injects link faults through each running node's own fault switch, which needs no privileges.</summary>
/// <param name="nodes">The nodes.</param>
internal sealed class FaultSwitchLinks(Func<IReadOnlyList<NodeProcess>> nodes) : ILinks
{
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private LinkLosses? _losses;

    /// <inheritdoc/>
    public Task BreakAsync(LinkFault fault, CancellationToken cancellation) =>
        ApplyAsync([.. fault.On([.. nodes().Select(node => node.Name)]).Select(link => fault.Rule(link.From, link.To))], cancellation);

    /// <summary>Gives rules in the format of POST /v1/faults/node to every running node.</summary>
    /// <exception cref="ClusterException">A node did not apply them.</exception>
    public async Task ApplyAsync(IReadOnlyList<object> rules, CancellationToken cancellation)
    {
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

        async Task<IReadOnlyList<LinkFaultReading>> LookOneAsync(NodeProcess node)
        {
            try
            {
                return (await new NodeSwitch(node).LookAsync(cancellation)).Links;
            }
            catch (HttpRequestException)
            {
                // The node is shutting down or busy. The next poll may reach it.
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

    private async Task<IReadOnlyList<LinkFaultReading>> TellAsync(
        string what, Func<NodeSwitch, CancellationToken, Task<NodeFaultReading>> tellAsync, CancellationToken cancellation)
    {
        var seen = await Task.WhenAll(nodes().Where(node => node.State == NodeState.Running).Select(TellOneAsync));
        return [.. seen.SelectMany(links => links)];

        async Task<IReadOnlyList<LinkFaultReading>> TellOneAsync(NodeProcess node)
        {
            var waited = Stopwatch.StartNew();
            while (node.State == NodeState.Running)
            {
                try
                {
                    return (await tellAsync(new NodeSwitch(node), cancellation)).Links;
                }
                catch (HttpRequestException e) when (e.StatusCode is null && waited.Elapsed < RestartTimeout)
                {
                    // A node that has just lost its membership does not listen for a moment, and keeps its faults.
                    await Task.Delay(Interval, cancellation);
                }
                catch (HttpRequestException e)
                    when (e.GetBaseException() is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
                {
                    // The node is still starting, or is leaving, so it has no links to change.
                    break;
                }
                catch (HttpRequestException e)
                {
                    throw new ClusterException($"Could not {what} on {node.Name}: {e.Message}", e);
                }
            }

            return [];
        }
    }
}
