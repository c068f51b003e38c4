using System.Collections.Concurrent;
using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Faults.Table;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorDist.Faults;

/// <summary>Which node of a test the code is that runs here.</summary>
/// <param name="name">Its name.</param>
/// <param name="names">Where the others listen.</param>
/// <param name="listens">Receives the node's address, and whether its start-up code has finished.</param>
internal sealed class TestedIdentity(string name, TestedNames names, Action<string, bool> listens) : Setup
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

    /// <summary>Its actor system, once that listens.</summary>
    public ActorSystem? System { get; private set; }

    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>Where all nodes listen.</summary>
    public TestedNames Names => names;

    /// <summary>Whether it shares a process with its test. Then ending its actor system has to be as sudden as a kill.</summary>
    public bool IsInTest { get; init; }

    /// <summary>What its links are like.</summary>
    public NodeFaults Faults { get; } = new(name, names, new FaultSettings(Enabled: true, MostWaiting, ControlTimeout: TimeSpan.Zero));

    /// <summary>The node that is about to listen on a port, or null outside a test.</summary>
    public static TestedIdentity? At(int port) => Starting.GetValueOrDefault(port) ?? OfProcess.Value;

    /// <summary>Its actor system listens.</summary>
    public void Listens(ActorSystem system, Address address, bool hasStarted)
    {
        System = system;
        names.Put(name, address.ToString());
        listens(address.ToString(), hasStarted);
    }
}
