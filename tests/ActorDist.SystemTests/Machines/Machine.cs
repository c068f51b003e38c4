using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>A machine's node, started from the folder that <c>actordist init</c> made for it.</summary>
internal sealed class Machine(string folder, string name, MachineNetwork network) : OwnedProcess(folder, name)
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The path of the node's executable.</summary>
    public static string Executable { get; } = FindExecutable("ActorDist.Node", "actordist");

    /// <summary>The path of pbm.</summary>
    public static string Pbm { get; } = FindExecutable("ActorDist.Pbm", "pbm");

    /// <summary>The path of the node's configuration file.</summary>
    public string Settings { get; } = Path.Combine(folder, "node.conf");

    /// <summary>Starts the node.</summary>
    /// <param name="more">Additional command-line options.</param>
    public void Start(params string[] more) => Launch(Executable, ["--config", Settings, "--profile", "lab", .. more], [], network.On(Name));

    /// <summary>Starts an installed node through a command that ends by executing it.</summary>
    public void StartWith(string[] command) => Launch("/usr/bin/env", command, []);

    /// <summary>Sends SIGTERM, and waits until the node has left the cluster and exited.</summary>
    public async Task StopAsync(CancellationToken cancellation)
    {
        Running().Send(Signal.Terminate);
        await ExpectAsync(() => State == NodeState.Ended, "has not left after SIGTERM", StopTimeout, cancellation);
    }
}
