using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Faults.Links;
using ActorDist.Faults.Table;

namespace ActorDist.Agent;

/// <summary>Applies the rule for one direction of the link to a dependency, for all connections of the node. Thread-safe.</summary>
internal sealed class LinkDirection(NodeFaults faults, Func<LinkRule> currentRule, LinkCounter counter)
{
    private readonly Lock _gate = new();
    private LinkRule? _pacedRule;
    private LinkPacer? _pacer;

    /// <summary>When bytes that are sent now arrive, on the clock of <see cref="NodeFaults.Now"/>.</summary>
    public TimeSpan Schedule(int bytes)
    {
        var rule = currentRule();
        if (!rule.IsSlow)
            return TimeSpan.Zero;

        counter.Delay();
        lock (_gate)
        {
            if (rule != _pacedRule)
                _pacer = new LinkPacer(rule, Random.Shared.NextDouble);
            _pacedRule = rule;
            return _pacer!.Arrival(bytes, NodeFaults.Now);
        }
    }

    /// <summary>Waits until the bytes may pass. A cut counts them as dropped. They pass after the heal, as TCP would resend them.</summary>
    public async Task PassAsync(int bytes, TimeSpan due, CancellationToken cancellation)
    {
        var wasDropped = false;
        while (true)
        {
            // Take the task before the rule, so that a concurrent change is not missed.
            var changed = faults.NextChange;
            var rule = currentRule();
            var delay = due - NodeFaults.Now;
            if (rule.IsCut)
            {
                if (!wasDropped)
                    counter.Drop(bytes);
                wasDropped = true;
                await changed.WaitAsync(cancellation);
            }
            else if (rule.IsSlow && delay > TimeSpan.Zero)
            {
                var wholeMilliseconds = TimeSpan.FromMilliseconds(Math.Ceiling(delay.TotalMilliseconds));
                await changed.WaitAsync(wholeMilliseconds, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellation.ThrowIfCancellationRequested();
            }
            else
            {
                counter.Pass(bytes);
                return;
            }
        }
    }
}
