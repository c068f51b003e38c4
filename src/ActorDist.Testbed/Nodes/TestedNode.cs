using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Tested;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed;

/// <summary>One node of the application under test. The object survives restarts.</summary>
public abstract class TestedNode
{
    private protected const string SetupAdvice = $"Call .AddFaults() after .WithRemoting in its set-up, or set {TestedTransport.Hocon}";

    private protected TestedNode(TestedCluster cluster, string name, string folder)
    {
        (Cluster, Name, Folder, Port, HttpPort) = (cluster, name, folder, FreePorts.Next(), FreePorts.Next());
        Directory.CreateDirectory(folder);
    }

    /// <summary>The cluster that it belongs to.</summary>
    public TestedCluster Cluster { get; }

    /// <summary>n1, n2 and so on.</summary>
    public string Name { get; }

    /// <summary>A port on 127.0.0.1 for Akka.Remote, the same after every start.</summary>
    public int Port { get; }

    /// <summary>A second free port, for the application's own endpoint.</summary>
    public int HttpPort { get; }

    /// <summary>The node's data folder. It survives a kill and is deleted with the cluster.</summary>
    public string Folder { get; private protected set; }

    /// <summary>The actor system's address, such as <c>akka.tcp://shop@127.0.0.1:4053</c>. Null until it first listens.</summary>
    public string? Address { get; internal set; }

    /// <summary>True while the node is running or paused. False once it was killed or has shut itself down.</summary>
    public abstract bool IsThere { get; }

    /// <summary>The number of frames that this node has dropped on its links. It shows whether a partition had any effect.</summary>
    public abstract long Lost { get; }

    /// <summary>The frame counts of its links, over all its starts.</summary>
    internal abstract IEnumerable<LineSeen> Seen { get; }

    /// <summary>Whether the test killed or stopped it since its last start.</summary>
    internal bool WasKilled { get; set; }

    /// <summary>Whether the test is shutting it down gracefully.</summary>
    internal bool IsStopping { get; set; }

    /// <summary>Whether the supervisor of random faults started it, and the test has neither started nor killed it since.</summary>
    internal bool WasRestartedBySupervisor { get; set; }

    /// <summary>Its last start after the cluster's own, which may be under way.</summary>
    internal Task Starting { get; set; } = Task.CompletedTask;

    internal Lock StartLock { get; } = new();

    /// <summary>Whether it has finished starting, and has not ended since.</summary>
    internal bool IsRunning => IsThere && Starting.IsCompleted;

    internal virtual bool IsPaused => false;

    /// <summary>The application's services whose shutdown code a kill cannot skip.</summary>
    internal virtual IReadOnlyList<string> ShutdownCode => [];

    /// <summary>The Akka address of a node for the given actor system name, for use as a seed.</summary>
    public static string AddressOf(string system, TestedNode node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return $"akka.tcp://{system}@127.0.0.1:{node.Port}";
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal abstract Task StartAsync(CancellationToken cancellation);

    /// <summary>Kills the node without notifying its peers.</summary>
    internal abstract Task KillAsync();

    /// <summary>Shuts it down gracefully. <see cref="KillAsync"/> then releases its resources.</summary>
    internal abstract Task StopAsync(CancellationToken cancellation);

    /// <summary>Its view of the cluster, or null if it cannot answer now.</summary>
    internal abstract Task<MemberView?> MembersAsync();

    /// <summary>One line for each of its problems, or null if it cannot answer now.</summary>
    internal abstract Task<IReadOnlyList<string>?> ProblemsAsync();

    internal abstract Task PauseAsync();

    internal abstract Task ResumeAsync();

    /// <summary>Applies fault rules to the node's links.</summary>
    internal abstract Task ApplyAsync(IReadOnlyList<LinkFault> links);
}
