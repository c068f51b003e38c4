using ActorDist.Bench.Registers;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>One process of src/tools/ActorDist.SqlPeer.</summary>
internal sealed class PeerNode(string folder, string name) : OwnedProcess(folder, name), IMeasuredProcess
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(250);

    public Uri Address { get; } = new($"https://{NodeSpec.Loopback}:{FreePorts.Next()}/");

    public int RemotePort { get; } = FreePorts.Next();

    public int Pid => Running().Pid;

    public void Start(PostgresServer database, int seedPort)
    {
        var tls = LabCredentials.Write(Folder, Name, NodeSpec.Loopback);
        Launch(PostgresInstallation.PeerProgram, [], [Address.Port, RemotePort], prepare: start =>
        {
            start.WorkingDirectory = Folder;
            start.Environment["PEER_HTTP_PORT"] = $"{Address.Port}";
            start.Environment["PEER_REMOTE_PORT"] = $"{RemotePort}";
            start.Environment["PEER_SEED_PORT"] = $"{seedPort}";
            start.Environment["PEER_DATABASE"] = database.ConnectionString(tls.Authority);
            start.Environment["PEER_TOKEN_FILE"] = tls.Tokens;
            start.Environment["PEER_CERTIFICATE_FILE"] = tls.Certificate;
            start.Environment["PEER_KEY_FILE"] = tls.Key;
            start.Environment["PEER_CA_FILE"] = tls.Authority;
        });
    }

    /// <summary>Waits until a group has recovered from the database and answered through this node.</summary>
    /// <exception cref="ClusterException">The node exited, or the wait timed out.</exception>
    public async Task WaitForGroupAsync(CancellationToken cancellation)
    {
        using var client = LabCredentials.Client(Address, ProbeTimeout);
        var problem = await Polling.UntilNoProblemAsync(() => ProbeAsync(client, cancellation), StartTimeout, ProbeInterval, cancellation);
        if (problem is not null)
            throw NotStarted(problem);
    }

    private async Task<string?> ProbeAsync(HttpClient client, CancellationToken cancellation)
    {
        if (State == NodeState.Ended)
            throw NotStarted("It exited.");

        try
        {
            await client.GetStringAsync($"v1/groups/{Name}", cancellation);
            return null;
        }
        catch (Exception e) when (e is HttpRequestException || e.InnerException is TimeoutException)
        {
            return e.Message;
        }
    }

    private ClusterException NotStarted(string problem) => new($"{Name} did not start. {problem}\n{string.Join('\n', LogTail(20))}");
}
