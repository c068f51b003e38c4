using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Testbed.Simulation;

/// <summary>Applies the testbed's rule for a link to all TCP traffic from one machine to another.</summary>
internal sealed class SimulatedLink(Machine from, Machine to)
{
    private LinkRule _rule = LinkRule.Pass;
    private long _delayed;

    public LineSeen Seen => new(from.Name, to.Name, from.Name, Passed: 0, Network.Between(from, to).BlockedPackets, _delayed);

    public void Apply(LinkRule rule)
    {
        if (rule == _rule)
            return;
        var (link, pacer) = (Network.Between(from, to), new LinkPacer(rule, new Random().NextDouble));
        link.Shaper = rule.IsSlow ? Delay : null;
        if (rule.IsCut)
            link.Block();
        if (_rule.IsCut)
            link.Unblock();
        _rule = rule;

        TimeSpan Delay(int bytes)
        {
            var delay = pacer.Arrival(bytes, Scheduler.Now) - Scheduler.Now;
            _delayed += delay > TimeSpan.Zero ? 1 : 0;
            return delay;
        }
    }
}
