using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>One real server. It is ACTIVE once its port accepts connections, and ERROR if it exits or never listens.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly string _id;
    private readonly Task _run;
    private volatile string _status;

    public ServerProcess(string id, string startingStatus, ServerProgram program, ServerPidFiles pids)
    {
        (_id, _status) = (id, startingStatus);
        _run = RunAsync(program, pids);
    }

    public string Status => _status;

    public int Port { get; private set; }

    /// <summary>Kills the server without a grace period, as deleting a virtual machine does.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
    }

    private async Task RunAsync(ServerProgram program, ServerPidFiles pids)
    {
        try
        {
            Port = FreePorts.Next();
            using var process = program.Start(_id, Port);
            try
            {
                pids.Add(_id, process.Id);
                await WatchAsync(process, _stop.Token);
            }
            finally
            {
                process.StandardInput.Close();
                process.Kill(entireProcessTree: OperatingSystem.IsWindows());
                await process.WaitForExitAsync(CancellationToken.None).WaitAsync(KillTimeout, CancellationToken.None);
                pids.Remove(_id);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            Become("SHUTOFF", "its process was stopped");
        }
        catch (Exception e) when (e is ClusterException or IOException or TimeoutException)
        {
            Become("ERROR", e.Message);
        }
    }

    private async Task WatchAsync(Process process, CancellationToken cancellation)
    {
        if (!await Polling.UntilAsync(async token => process.HasExited || await ListensAsync(token), StartTimeout, Interval, cancellation))
        {
            throw new ClusterException($"it did not listen on {NodeSpec.Loopback}:{Port} within {StartTimeout.TotalSeconds:0} s. "
                + "Use {port} in --server-program, or read the variable PORT.");
        }

        if (!process.HasExited)
            Become("ACTIVE", $"pid {process.Id} listens on port {Port}");
        await process.WaitForExitAsync(cancellation);
        Become("ERROR", $"its process exited with code {process.ExitCode}");
    }

    private async Task<bool> ListensAsync(CancellationToken cancellation)
    {
        using var probe = new TcpClient(AddressFamily.InterNetwork);
        try
        {
            await probe.ConnectAsync(IPAddress.Loopback, Port, cancellation);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private void Become(string status, string reason)
    {
        _status = status;
        Console.WriteLine($"{_id} is {status}: {reason}");
    }
}
