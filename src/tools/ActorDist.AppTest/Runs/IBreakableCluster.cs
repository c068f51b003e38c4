using ActorDist.Cluster.Faults.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>The nodes of an application, as processes or on simulated machines.</summary>
internal interface IBreakableCluster
{
    ClusterSpec Spec { get; }

    IReadOnlyList<NodeSpec> Nodes => Spec.Nodes;

    /// <summary>The names of the nodes that join the Akka cluster.</summary>
    IReadOnlyList<string> Members => [.. Spec.Members().Select(node => node.Name)];

    /// <summary>The names of the databases and other servers to which a node's link can be broken.</summary>
    IReadOnlyList<string> Dependencies { get; }

    /// <summary>The header that makes the nodes record the messages of a numbered request, or null if they do not.</summary>
    string? FollowHeader => null;

    /// <summary>How many messages two attempts of a write have both delivered, or 0 if the nodes do not record them.</summary>
    int RepeatedMessagesOf(IReadOnlyList<Attempt> attempts) => 0;

    /// <summary>It does nothing if the node has already ended. The same holds for a stop and a pause.</summary>
    Task KillAsync(string node);

    /// <summary>Asks the node to shut down, and waits until it has.</summary>
    Task StopAsync(string node);

    Task PauseAsync(string node);

    Task ResumeAsync(string node);

    /// <summary>Adds rules for links between nodes, or from a node to a dependency.</summary>
    Task BreakAsync(IReadOnlyList<LinkFault> links);

    /// <summary>Makes the database fail some requests of every node until the next heal. False if the database is a real one.</summary>
    bool TryFailDatabaseRequests() => false;

    /// <summary>Heals all links. Returns what their faults have dropped or delayed, or null if nothing.</summary>
    Task<string?> HealAsync();

    /// <summary>Starts the nodes that have ended, as a supervisor would, without waiting for them.</summary>
    /// <returns>Whether there were any.</returns>
    /// <exception cref="TestEndedException">A node has crashed, or cannot start.</exception>
    Task<bool> StartEndedAsync();

    /// <summary>Null if the node does not answer, or is still starting.</summary>
    Task<MemberSight?> SightOfAsync(string node);

    /// <summary>What the doctor finds now on the running nodes.</summary>
    Task<IReadOnlyList<string>> ProblemsAsync();
}

/// <summary>The members that a node lists, and those of them that it sees Up and reachable.</summary>
internal sealed record MemberSight(IReadOnlyList<string> Listed, IReadOnlyList<string> Up);
