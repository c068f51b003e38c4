using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed;

/// <summary>One node of the application, through all its starts.</summary>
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

    /// <summary>Another one, for whatever door the application has.</summary>
    public int HttpPort { get; }

    /// <summary>A folder for what must last: it is there after a kill, and gone with the cluster.</summary>
    public string Folder { get; private protected set; }

    /// <summary>Where the actor system listens, as <c>akka.tcp://shop@127.0.0.1:4053</c>; null until it first has.</summary>
    public string? Address { get; internal set; }

    /// <summary>True while the node is running or paused. False once it was killed or has shut itself down.</summary>
    public abstract bool IsThere { get; }

    /// <summary>Frames that were lost on its links until now, as it saw them itself: what shows that a cut was one.</summary>
    public abstract long Lost { get; }

    /// <summary>The frame counts of its links, over all its starts.</summary>
    internal abstract IEnumerable<LineSeen> Seen { get; }

    /// <summary>Whether the test killed or stopped it since its last start.</summary>
    internal bool WasKilled { get; set; }

    /// <summary>The application's services whose shutdown code a kill cannot skip.</summary>
    internal virtual IReadOnlyList<string> ShutdownCode => [];

    /// <summary>The address of a node, this one or another, for an actor system of a name: for seed nodes.</summary>
    public static string AddressOf(string system, TestedNode node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return $"akka.tcp://{system}@127.0.0.1:{node.Port}";
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal abstract Task StartAsync(CancellationToken cancellation);

    /// <summary>Ends it at once, without a word to the others.</summary>
    internal abstract Task KillAsync();

    /// <summary>Shuts it down gracefully. <see cref="KillAsync"/> then releases its resources.</summary>
    internal abstract Task StopAsync(CancellationToken cancellation);

    /// <summary>Its view of the cluster, or null if it cannot answer now.</summary>
    internal abstract Task<MemberView?> MembersAsync();

    internal abstract Task PauseAsync();

    internal abstract Task ResumeAsync();

    /// <summary>Makes its links what they shall be.</summary>
    internal abstract Task ApplyAsync(IReadOnlyList<LinkFault> links);
}
