using ActorDist.Testbed.Processes;

namespace ActorDist.SystemTests.Machines;

/// <summary>A machine's node, started from the folder that <c>actordist init</c> made for it.</summary>
internal sealed class Machine(string folder, string name, MachineNetwork network) : OwnedProcess(folder, name)
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The node's program.</summary>
    public static string Executable { get; } = FindExecutable("ActorDist.Node", "actordist");

    /// <summary>The client of its pbm port.</summary>
    public static string Pbm { get; } = FindExecutable("ActorDist.Pbm", "pbm");

    /// <summary>Its settings.</summary>
    public string Settings { get; } = Path.Combine(folder, "node.conf");

    /// <summary>Starts the node.</summary>
    /// <param name="more">Options beside its settings file.</param>
    public void Start(params string[] more) => Launch(Executable, ["--config", Settings, "--profile", "lab", .. more], [], network.On(Name));

    /// <summary>Starts an installed node through a command that ends by executing it.</summary>
    public void StartWith(string[] command) => Launch("/usr/bin/env", command, []);

    /// <summary>Has it leave the cluster and end.</summary>
    public async Task StopAsync(CancellationToken cancellation)
    {
        Running().Send(Signal.Terminate);
        await ExpectAsync(() => State == NodeState.Ended, "has not left after SIGTERM", StopTimeout, cancellation);
    }
}
