using System.Security.Cryptography;
using ActorDist.Bench.Registers;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>A new PostgreSQL server with TLS and a password. It has the default settings, so it syncs each commit.</summary>
/// <param name="programs">The folder with the server's programs.</param>
/// <param name="folder">The folder for its log and pid file.</param>
internal sealed class PostgresServer(string programs, string folder) : OwnedProcess(folder, "postgres"), IMeasuredProcess, IAsyncDisposable
{
    private const string User = "bench";

    /// <summary>The user and group ID of "nobody". PostgreSQL does not run as root.</summary>
    private const string Nobody = "65534";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Separate from the pid file's folder, because another user may own it.</summary>
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-bench-postgres-").FullName;
    private readonly string _password = RandomNumberGenerator.GetHexString(32);
    private readonly int _port = FreePorts.Next();

    public int Pid => Running().Pid;

    private string Database => Path.Combine(_home, "data");

    /// <param name="authority">The file with the CA's certificate.</param>
    public string ConnectionString(string authority) =>
        $"Host={NodeSpec.Loopback};Port={_port};Database=postgres;Username={User};Password={_password};"
        + $"SSL Mode=VerifyFull;Root Certificate='{authority}'";

    public TimeSpan CpuTime() => ProcessFamily.CpuTimeOf(Pid);

    public async Task StartAsync(CancellationToken cancellation)
    {
        var tls = LabCredentials.Write(_home, Name, NodeSpec.Loopback);
        await InitializeAsync(tls.Key, cancellation);
        Launch(Path.Combine(programs, "postgres"), Arguments(tls), [_port], AsServerUser());
        await ExpectAsync(() => State == NodeState.Ended || IsReady(), "did not start", Timeout, cancellation);
        if (State == NodeState.Ended)
            throw new ClusterException($"PostgreSQL exited at its start: {string.Join('\n', LogTail(5))}");
    }

    /// <summary>Signals the server and its workers, which include a process for each connection.</summary>
    public void SendToAll(Signal signal)
    {
        if (Identity is not { } server || !server.Send(signal))
            return;

        foreach (var worker in ProcessFamily.ChildrenOf(server.Pid))
            ProcessIdentity.Of(worker)?.Send(signal);
    }

    /// <summary>The server waits for its clients to disconnect, so end them first. After SIGKILL, its shared memory would stay.</summary>
    public async ValueTask DisposeAsync()
    {
        SendToAll(Signal.Continue);
        await EndAsync(Timeout, CancellationToken.None);
        Directory.Delete(_home, recursive: true);
    }

    private async Task InitializeAsync(string keyFile, CancellationToken cancellation)
    {
        var passwordFile = Path.Combine(_home, "password");
        await File.WriteAllTextAsync(passwordFile, _password, cancellation);

        // The server rejects a key that others may read.
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(keyFile, UnixFileMode.UserRead);
        if (Environment.IsPrivilegedProcess)
            await Tool.RunAsync(cancellation, "chown", "-R", $"{Nobody}:{Nobody}", _home);

        string[] initdb =
        [
            Path.Combine(programs, "initdb"), "--pgdata", Database, "--username", User, "--pwfile", passwordFile,
            "--auth", "scram-sha-256", "--locale", "C", "--encoding", "UTF8", "--no-sync",
        ];
        try
        {
            // It takes a second, and killing it could leave shared memory behind.
            await Tool.RunAsync(CancellationToken.None, [.. AsServerUser(), .. initdb]);
        }
        catch (ClusterException e) when (Environment.IsPrivilegedProcess)
        {
            throw new ClusterException($"{e.Message}\nPostgreSQL runs as the user nobody, who must be able to enter TMPDIR.", e);
        }
    }

    private string[] Arguments(LabCredentials.Files tls) =>
    [
        "-D", Database,
        "-h", NodeSpec.Loopback,
        "-p", $"{_port}",
        "--unix_socket_directories=",
        "--ssl=on",
        $"--ssl_cert_file={tls.Certificate}",
        $"--ssl_key_file={tls.Key}",
    ];

    /// <summary>A command prefix that execs a program as the server's user, in a directory that this user can read.</summary>
    private static string[] AsServerUser() => Environment.IsPrivilegedProcess
        ? ["setpriv", "--reuid", Nobody, "--regid", Nobody, "--clear-groups", "env", "--chdir", "/"]
        : [];

    /// <summary>The last line of the server's lock file has its status.</summary>
    private bool IsReady() => LoggedProcess.Tail(Path.Combine(Database, "postmaster.pid"), 1) is [var status] && status.Trim() is "ready";
}
