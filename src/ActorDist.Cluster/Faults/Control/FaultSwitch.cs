using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Core;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using ActorDist.Management.Timelines;
using Microsoft.Extensions.Logging;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>Applies faults to this node's links, clock and process, and logs each change.</summary>
internal sealed partial class FaultSwitch(
    NodeFaults links, NodeClock clock, OwnProcess process, NodeEventLog events, ILogger<FaultSwitch> log)
{
    /// <summary>This node's name.</summary>
    public string Node => links.Self;

    /// <summary>The timeout for fault requests to other nodes.</summary>
    internal TimeSpan ControlTimeout => links.Settings.ControlTimeout;

    /// <summary>Applies the rules for links to or from this node.</summary>
    /// <exception cref="FaultRefusedException">There are too many rules.</exception>
    public void Apply(IReadOnlyList<LinkFault> faults)
    {
        Applied(Told(() => links.Apply(faults)));
        if (faults.Count == 0)
            return;
        var (verb, text) = LinkCommand.Describe(faults);
        events.Record(EventKind.InjectedFault, verb, detail: text);
    }

    /// <summary>Removes all faults from this node's links.</summary>
    public void Heal()
    {
        if (links.Rules().Count > 0)
            events.Record(EventKind.InjectedFault, "heal");
        Told(links.Heal);
        Healed();
    }

    /// <summary>Sets this node's clock skew.</summary>
    /// <exception cref="FaultRefusedException">The skew is out of range.</exception>
    public void Skew(TimeSpan skew)
    {
        CheckSkew(skew);
        if (skew != clock.Skew)
        {
            var fields = new EventFields { SkewMs = skew.TotalMilliseconds };
            events.Record(EventKind.InjectedFault, "clock", to: Node, detail: DurationText.Format(skew), fields: fields);
        }

        clock.Skew = skew;
        if (skew == TimeSpan.Zero)
            events.Record(EventKind.FaultHealed, Node, detail: "clock");
        else
            events.Record(EventKind.FaultMade, Node, detail: $"clock {DurationText.Format(skew)}");
        Skewed(DurationText.Format(skew));
    }

    /// <summary>Kills or pauses this process after a short delay.</summary>
    public void Break(ProcessFault fault)
    {
        OwnProcess.Check(fault);
        events.Record(EventKind.FaultMade, Node, detail: $"{fault}");
        Record(Node, fault);
        Broken(fault);
        process.Begin(fault, onResumed: () => events.Record(EventKind.InjectedFault, "resume", to: Node));
    }

    /// <summary>Returns this node's active faults and traffic counters.</summary>
    public NodeFaultStatus Status() => new(
        links.Self,
        DurationText.Format(clock.Skew),
        [.. links.Rules().Select(LinkRuleText.Of)],
        links.Observe());

    /// <summary>The node that took the command records it too, because the other may end before its events are read.</summary>
    internal void Record(string node, ProcessFault fault) => events.Record(
        EventKind.InjectedFault, fault.Name, to: node, detail: fault is ProcessFault.Pause pause ? DurationText.Format(pause.Time) : null);

    /// <summary>Changes the links and records an event, unless they were healthy both before and after.</summary>
    /// <returns>The rules in force.</returns>
    private string Told(Action change)
    {
        var wasFaulty = links.Rules().Count > 0;
        change();
        var rules = string.Join(", ", links.Rules().Select(fault => $"{fault.Link} {fault.Rule}"));
        if (rules.Length > 0)
            events.Record(EventKind.FaultMade, Node, detail: rules);
        else if (wasFaulty)
            events.Record(EventKind.FaultHealed, Node, detail: "links");
        return rules;
    }

    internal static void CheckSkew(TimeSpan skew)
    {
        if (skew.Duration() > NodeClock.MaxSkew)
        {
            throw new FaultRefusedException(
                $"the clock skew must be at most {DurationText.Format(NodeClock.MaxSkew)} either way; it is {DurationText.Format(skew)}");
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Link faults on this node: {Rules}")]
    private partial void Applied(string rules);

    [LoggerMessage(Level = LogLevel.Information, Message = "This node's links are healed")]
    private partial void Healed();

    [LoggerMessage(Level = LogLevel.Information, Message = "Injecting a process fault: {Fault}")]
    private partial void Broken(ProcessFault fault);

    [LoggerMessage(Level = LogLevel.Information, Message = "This node's clock skew is set to {Skew}")]
    private partial void Skewed(string skew);
}
