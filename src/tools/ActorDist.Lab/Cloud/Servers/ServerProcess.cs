using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>One real server. It is ACTIVE once its port accepts connections, and ERROR if it exits, hangs or never listens.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    private const int MaxMissedChecks = 3;

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _hung = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _id;
    private readonly ServerHealthChecks _health;
    private readonly Task _run;
    private volatile string _status;
    private int _missedChecks;
    private long _requests;

    public ServerProcess(string id, string startingStatus, ServerProgram program, ServerPidFiles pids, ServerHealthChecks health)
    {
        _id = id;
        _status = startingStatus;
        _health = health;
        _run = RunAsync(program, pids);
    }

    public string Status => _status;

    /// <summary>Why it is in ERROR, or null. Keep the start informative, because a group's history cuts it short.</summary>
    public string? Fault { get; private set; }

    public int? Pid { get; private set; }

    public int Port { get; private set; }

    /// <summary>The web requests that it has answered through a load balancer.</summary>
    public long Requests => Interlocked.Read(ref _requests);

    /// <summary>False if it missed its latest health check.</summary>
    public bool IsResponsive => Volatile.Read(ref _missedChecks) == 0;

    public void CountRequest() => Interlocked.Increment(ref _requests);

    public void RecordHealthCheck(bool wasAnswered)
    {
        if (wasAnswered)
            Volatile.Write(ref _missedChecks, 0);
        else if (Interlocked.Increment(ref _missedChecks) >= MaxMissedChecks)
            _hung.TrySetResult();
    }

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
                Pid = process.Id;
                pids.Add(_id, process.Id);
                await WatchAsync(process, _stop.Token);
            }
            finally
            {
                _health.Remove(_id);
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
        {
            Become("ACTIVE", $"pid {process.Id} listens on port {Port}");
            _health.Add(_id, Port);
        }

        await Task.WhenAny(process.WaitForExitAsync(cancellation), _hung.Task);
        cancellation.ThrowIfCancellationRequested();
        if (process.HasExited)
            Become("ERROR", $"its process exited with code {process.ExitCode}");
        else
            Become("ERROR", $"it did not answer {MaxMissedChecks} health checks in a row");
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
        if (status is "ERROR")
            Fault = reason;
        _status = status;
        Console.WriteLine($"{_id} is {status}: {reason}");
    }
}
