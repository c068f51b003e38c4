using ActorDist.Cluster.Faults.Links;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Testbed.Nodes;

/// <summary>What the testbed does differently in a simulation.</summary>
internal interface ISimulator
{
    /// <summary>The stopwatch timestamp from which the log counts.</summary>
    long StartTimestamp { get; }

    HostedNode CreateNode(TestedCluster cluster, string name, string folder, Action<IServiceCollection, HostedNode> configure);

    /// <summary>False if minimization leaves the next random fault out.</summary>
    bool MayInjectFault();

    /// <summary>Waits for a moment at which a crash is likely to lose something.</summary>
    Task AimCrashAsync();

    /// <summary>A recorded operation has succeeded.</summary>
    void Replied();

    /// <summary>Notes one fault of the network, however many links it has.</summary>
    void LinksBroke(IReadOnlyList<LinkFault> links);

    void LinksHealed();

    /// <summary>Adds text to the seed's output.</summary>
    void Report(string text);
}
