using System.Diagnostics;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Simulation;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Scheduling;
using ActorDist.Testbed.Nodes;
using ActorDist.Testbed.Simulation.AkkaBindings;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Testbed.Simulation;

/// <inheritdoc/>
internal sealed class TestbedSimulator : ISimulator
{
    public long StartTimestamp => TimeHooks.StartTimestamp;

    public static void Install()
    {
        AkkaFields.CheckAkka();
        (TestedCluster.Simulator, ScenarioRun.OwnerOf) = (new TestbedSimulator(), ActorSystems.OwnerOf);
        ScenarioRun.CounterexampleOf = failure => ((failure as NotHeldException)?.Judgement.Witness ?? []).Select(operation =>
            new TimelineEvent(
                Stopwatch.GetElapsedTime(TimeHooks.StartTimestamp, operation.Return ?? operation.Call).TotalSeconds,
                "counterexample",
                operation.Text.Length > 80 ? $"{operation.Text[..80]}..." : operation.Text));
        // Sync through .NET, because the disk model cannot see an embedded replica's direct calls to libc.
        AppContext.SetSwitch("ActorDist.Storage.PortableSync", isEnabled: true);
        AppContext.SetData("ActorDist.Storage.NativePath", new Func<string, string>(RespellForProcess));
    }

    public HostedNode CreateNode(TestedCluster cluster, string name, string folder, Action<IServiceCollection, HostedNode> configure) =>
        SimulatedNode.OfServices(cluster, name, folder, configure, hasOwnStatics: false);

    public bool MayInjectFault() => RandomFaults.MayInject();

    public Task AimCrashAsync() => RandomFaults.AimAsync();

    public void Replied() => RandomFaults.Replied();

    public void LinksBroke(IReadOnlyList<LinkFault> links)
    {
        var rules = links.GroupBy(fault => fault.Rule, fault => fault.Link).Select(same => $"{same.Key}: {Describe([.. same])}");
        Timeline.Add("network", string.Join("; ", rules));
    }

    public void LinksHealed() => Timeline.Add("network", "heals");

    public void Report(string text) => ScenarioRun.Notes.Add(text);

    /// <summary>Writes the two directions between a pair of nodes as one link.</summary>
    private static string Describe(List<Link> links)
    {
        var texts = new List<string>();
        foreach (var (index, link) in links.Index())
        {
            var reverse = links.IndexOf(new Link(link.To, link.From));
            if (reverse < 0)
                texts.Add($"{link.From} -> {link.To}");
            else if (reverse > index)
                texts.Add($"{link.From} <-> {link.To}");
        }

        return string.Join(", ", texts);
    }

    /// <summary>The same folder, by a path that no killed process of this machine has locked in RocksDB.</summary>
    private static string RespellForProcess(string path) => path + string.Concat(Enumerable.Repeat("/.", Machine.Current.Starts - 1));
}
