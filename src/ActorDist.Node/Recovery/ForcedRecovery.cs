using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Storage;
using ActorDist.Node.Capabilities.Cluster;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;

namespace ActorDist.Node.Recovery;

/// <summary>
/// Turns one surviving disk into a new cluster: takes an offline backup and restores it into a temporary one-replica node. Unlike editing
/// the replica set in place, this gives a new cluster ID, so old disks cannot vote, and never reissues a version or fencing token.
/// </summary>
internal static class ForcedRecovery
{
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Creates the data directory <paramref name="to"/>, which appears only when it is complete.</summary>
    /// <exception cref="BackupException">The old directory cannot be read, or its data cannot be restored.</exception>
    public static async Task<BackupReport> RunAsync(NodeOptions options, string to, TextWriter progress, CancellationToken cancellation)
    {
        if (string.IsNullOrWhiteSpace(to) || Path.Exists(to))
            throw new SettingException($"--to must name a directory that does not exist yet; got '{to}'.");
        var source = NodeProcess.Read(options).Data;
        to = Path.TrimEndingDirectorySeparator(Path.GetFullPath(to));
        var work = to + ".unfinished";
        if (Path.Exists(work))
            throw new SettingException($"{work} belongs to a running or interrupted recovery. If none is running, remove it.");
        try
        {
            var (file, data) = (Path.Combine(work, "rescued.backup"), Path.Combine(work, "data"));
            await progress.WriteLineAsync($"Reading {source}");
            if (new RefusalFile(source).Warning() is { } warning)
                await progress.WriteLineAsync(warning);
            var backup = await BackupFolder.WriteAsync(
                file, stream => OfflineBackup.SaveAsync(source, stream, progress: null, cancellation));
            await progress.WriteLineAsync($"Writing {backup.Registers + backup.Objects + backup.Replicated} entries to {to}");
            await RestoreAsync(Isolated(options, data), file, cancellation);
            DataDirectory.Move(data, to);
            return backup;
        }
        finally
        {
            if (Directory.Exists(work))
                Directory.Delete(work, recursive: true);
        }
    }

    private static async Task RestoreAsync(NodeOptions options, string file, CancellationToken cancellation)
    {
        var starting = new TaskCompletionSource<IServiceProvider>(TaskCreationOptions.RunContinuationsAsynchronously);
        var node = NodeProcess.RunAsync(
            options, services => services.AddHostedService(provider => new StartSignal(provider, starting)), cancellation);
        if (await Task.WhenAny(starting.Task, node) == node)
            throw new BackupException($"The temporary node did not start (exit code {await node}).");

        var services = await starting.Task;
        var lifetime = services.GetRequiredService<IHostApplicationLifetime>();
        var stopping = lifetime.ApplicationStopping;
        try
        {
            await WaitUntilReadyAsync(services, stopping);
            await BackupFolder.ReadAsync(
                file, from => services.GetRequiredService<IBackups>().RestoreAsync(from, progress: null, stopping));
        }
        catch (OperationCanceledException e)
        {
            throw new BackupException("The temporary node stopped before all data was written.", e);
        }
        finally
        {
            lifetime.StopApplication();
            await node;
        }

        if (await node is not 0 and var exitCode)
            throw new BackupException($"The temporary node failed (exit code {exitCode}).");
    }

    private static async Task WaitUntilReadyAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (await HealthRoutes.ReasonsAsync(services) is [var reason, ..])
        {
            if (TimeProvider.System.GetElapsedTime(began) > ReadyTimeout)
                throw new BackupException($"The temporary node did not become ready. {reason}");
            await Task.Delay(PollInterval, cancellation);
        }
    }

    /// <summary>Overrides the node's settings to isolate the partly restored cluster from peers, clients and the cloud.</summary>
    private static NodeOptions Isolated(NodeOptions options, string data)
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        var port = ((IPEndPoint)probe.LocalEndpoint).Port;
        return options with
        {
            Data = data,
            Seeds = [$"127.0.0.1:{port}"],
            Overrides =
            [
                .. options.Overrides.Where(setting => setting.Split('=')[0].Trim() is not "actordist.node.data"),
                "actordist.node.replicas=1",
                "actordist.node.join-only=off",
                "actordist.node.bootstrap-permit=\"\"",
                "actordist.discovery=list",
                "actordist.log.level=error",
                "actordist.registers.await-restore=off",
                "actordist.registers.channel=akka",
                "actordist.takeover.hello-port=0",
                "actordist.http.host=\"127.0.0.1\"",
                "actordist.http.port=0",
                "actordist.http.http2-port=0",
                "actordist.autoscale.cloud.url=\"\"",
                "actordist.autoscale.cloud.openstack.cloud=\"\"",
                "actordist.autoscale.cloud.openstack.auth-url=\"\"",
                "petabridge.cmd.host=\"127.0.0.1\"",
                "petabridge.cmd.port=0",
                "akka.cluster.min-nr-of-members=1",
                "akka.remote.dot-netty.tcp.hostname=\"127.0.0.1\"",
                "akka.remote.dot-netty.tcp.public-hostname=\"127.0.0.1\"",
                "akka.remote.dot-netty.tcp.public-port=0",
                $"akka.remote.dot-netty.tcp.port={port}",
            ],
        };
    }

    /// <summary>Hands out the node's services once it has started.</summary>
    private sealed class StartSignal(IServiceProvider services, TaskCompletionSource<IServiceProvider> started) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.Register(() => started.TrySetResult(services));
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
