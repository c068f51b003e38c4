using System.Collections.Concurrent;
using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Faults.Table;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorDist.Faults.Tested;

/// <summary>Identifies the running code as one node of a test cluster.</summary>
/// <param name="name">The node's name.</param>
/// <param name="names">The addresses of all nodes.</param>
/// <param name="listens">Receives the node's actor system and address, and whether its start-up code has finished.</param>
internal sealed class TestedIdentity(string name, TestedNames names, Action<ActorSystem, string, bool> listens) : Setup
{
    private const long MostWaiting = 8 * 1024 * 1024;

    private static readonly AsyncLocal<TestedIdentity?> Here = new();
    private static readonly Lazy<TestedIdentity?> OfProcess = new(TestedProcess.Connect);

    /// <summary>The node that is being started here; null outside of a test.</summary>
    public static TestedIdentity? Current
    {
        get => Here.Value ?? OfProcess.Value;
        set => Here.Value = value;
    }

    /// <summary>The nodes that are starting in this process, by port. Akka creates transports outside the test's async context.</summary>
    public static ConcurrentDictionary<int, TestedIdentity> Starting { get; } = new();

    /// <summary>The node's actor system, or null until it is listening.</summary>
    public ActorSystem? System { get; private set; }

    public string Name => name;

    public TestedNames Names => names;

    /// <summary>
    /// Whether the node runs in the test's process. Terminating it must then skip the graceful shutdown, to mimic a kill.
    /// </summary>
    public bool IsInTest { get; init; }

    public NodeFaults Faults { get; } = new(name, names, new FaultSettings(Enabled: true, MostWaiting, ControlTimeout: TimeSpan.Zero));

    /// <summary>The node that is about to listen on a port, or null outside a test.</summary>
    public static TestedIdentity? At(int port) => Starting.GetValueOrDefault(port) ?? OfProcess.Value;

    /// <summary>Records that the actor system is listening, and notifies the test.</summary>
    public void Listens(ActorSystem system, Address address, bool hasStarted)
    {
        System = system;
        names.Put(name, address.ToString());
        listens(system, address.ToString(), hasStarted);
    }
}
