using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>Records a cloud's server processes beside its ledger, so that they can be ended after the cloud was killed.</summary>
internal sealed class ServerPidFiles(string ledger)
{
    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(10);

    private readonly string _folder = ledger + ".servers";

    /// <summary>Keeps a second cloud from taking over the servers, until disposed.</summary>
    /// <exception cref="IOException">Another cloud runs them.</exception>
    public IDisposable Lock()
    {
        Directory.CreateDirectory(_folder);
        return new FileStream(Path.Combine(_folder, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
    }

    public void Add(string server, int pid)
    {
        if (ProcessIdentity.Of(pid) is { } process)
            AtomicFile.WriteAllText(FileOf(server), process.ToString());
    }

    public void Remove(string server) => File.Delete(FileOf(server));

    /// <summary>Kills the recorded processes and waits until they are gone. The cloud that started them must have ended.</summary>
    /// <exception cref="ClusterException">A process did not end.</exception>
    public async Task KillAllAsync(CancellationToken cancellation)
    {
        foreach (var file in Directory.Exists(_folder) ? Directory.GetFiles(_folder, "*.pid") : [])
        {
            // A power failure can leave an empty file.
            if (await File.ReadAllTextAsync(file, cancellation) is { Length: > 0 } text
                && ProcessIdentity.Parse(text) is { IsAlive: true } server)
            {
                PortableProcessTable.Read(server.Pid, process =>
                {
                    // On Unix, the server's watchdog kills its children.
                    process.Kill(entireProcessTree: OperatingSystem.IsWindows());
                    return true;
                });
                if (!await server.WaitEndedAsync(KillTimeout, cancellation))
                    throw new ClusterException($"Server process {server.Pid} cannot be killed. End it by hand and try again.");
            }

            File.Delete(file);
        }
    }

    private string FileOf(string server) => Path.Combine(_folder, server + ".pid");
}
