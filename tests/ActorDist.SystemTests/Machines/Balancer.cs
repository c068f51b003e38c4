using ActorDist.Testbed.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>HAProxy with the settings of docs/operate/deploy.md, where those are who use the cluster.</summary>
internal sealed class Balancer(string folder, MachineNetwork network) : OwnedProcess(folder, "balancer")
{
    /// <summary>The program.</summary>
    public const string Program = "/usr/sbin/haproxy";

    /// <summary>Starts it.</summary>
    /// <param name="settings">Its settings file.</param>
    public void Start(string settings) => Launch(Program, ["-db", "-f", settings], [], network.On(MachineNetwork.Desk));
}
