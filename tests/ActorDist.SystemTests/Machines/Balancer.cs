using ActorDist.Harness.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>HAProxy with the settings of docs/operate/deploy.md, in the clients' network namespace.</summary>
internal sealed class Balancer(string folder, MachineNetwork network) : OwnedProcess(folder, "balancer")
{
    /// <summary>The path of HAProxy.</summary>
    public const string Program = "/usr/sbin/haproxy";

    /// <summary>Starts HAProxy.</summary>
    /// <param name="settings">The path of its configuration file.</param>
    public void Start(string settings) => Launch(Program, ["-db", "-f", settings], [], network.On(MachineNetwork.Desk));
}
