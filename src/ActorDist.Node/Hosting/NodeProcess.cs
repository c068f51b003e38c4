using ActorDist.Cluster.Storage;
using ActorDist.Management.Files;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Logging;
using Akka.Actor;
using Akka.Configuration;
using Serilog.Core;

namespace ActorDist.Node.Hosting;

/// <summary>Runs a node from start-up to shutdown. Settings, data directory and ports are checked first.</summary>
internal static class NodeProcess
{
    /// <summary>The exit code if the settings or the machine prevent start-up.</summary>
    internal const int ExitCannotStart = 2;

    private const int ExitFailed = 1;

    /// <summary>Akka.Hosting's code for a downed node. Unix reports it as 255.</summary>
    private const int ExitDowned = -1;

    private static readonly TimeSpan ReturnRetry = TimeSpan.FromSeconds(1);

    /// <summary>Runs a node until it has left the cluster.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, CancellationToken cancellation) => RunAsync(options, static _ => { }, cancellation);

    /// <summary>Runs a node with additional capabilities.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="more">The additional capabilities. They must be the same on every node.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, IReadOnlyList<Capability> more, CancellationToken cancellation) =>
        RunAsync(options, more, static _ => { }, cancellation);

    /// <summary>Runs a node with some services replaced.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="replace">Overrides service registrations before any service is created.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, Action<IServiceCollection> replace, CancellationToken cancellation) =>
        RunAsync(options, [], replace, cancellation);

    private static async Task<int> RunAsync(
        NodeOptions options, IReadOnlyList<Capability> more, Action<IServiceCollection> replace, CancellationToken cancellation)
    {
        using var stop = new StopSignals(cancellation);
        var memory = new ProcessMemory();
        try
        {
            // Only the first start reads the settings. A return must not pick up an edit that is meant for the next start, or is half done.
            var hocon = LoadedHocon.Read(options);
            DirectLoopback.Install();
            var startup = await NodeStartup.ReadAsync(options, hocon, stop.Token);
            startup = await startup.WithVerifiedTokensAsync(stop.Token);
            startup = startup with { Capabilities = [.. startup.Capabilities, .. more] };
            await using var ports = new ClientPorts();
            await using var standby = new StandbyServer(ports, startup.Settings);
            var process = new ProcessParts(hocon.Given, AddServices, ports, standby);
            var exitCode = await RunOnceAsync(startup, process, isReturn: false, stop.Token);
            while (exitCode is null)
            {
                memory.CountReturn();
                exitCode = await ReturnAsync(startup, process, stop.Token);
            }

            return exitCode.Value;
        }
        catch (Exception e) when (NodeStartup.IsRefusal(e))
        {
            await Console.Error.WriteLineAsync($"actordist cannot start: {e.Message.ReplaceLineEndings(" ")}");
            return ExitCannotStart;
        }
        catch (OperationCanceledException) when (stop.Token.IsCancellationRequested)
        {
            // Stopped before the actor system started, for example while waiting for free disk space.
            return 0;
        }

        void AddServices(IServiceCollection services) => replace(memory.AddTo(services));
    }

    /// <summary>
    /// Runs the node again, and repeats a start that fails. Its address or a port may be gone for as long as the fault lasts, and a
    /// supervisor would not restart a node that has refused to start.
    /// </summary>
    private static async Task<int?> ReturnAsync(NodeStartup startup, ProcessParts process, CancellationToken cancellation)
    {
        string? printed = null;
        while (true)
        {
            process.Standby.Start();
            try
            {
                await WaitForRoomAsync(startup.Settings.Data, startup.Storage, cancellation);
                return await RunOnceAsync(startup.ForReturn(), process, isReturn: true, cancellation);
            }
            catch (StorageFailedException e) when (!e.IsFull)
            {
                // Another attempt would trust the disk without asking a peer. A new process asks.
                await Console.Error.WriteLineAsync($"actordist has ended: {e.Message.ReplaceLineEndings(" ")}");
                return ExitFailed;
            }
            catch (Exception e) when (MayPass(e))
            {
                var reason = e.Message.ReplaceLineEndings(" ");
                if (!string.Equals(reason, printed, StringComparison.Ordinal))
                    await Console.Error.WriteLineAsync($"actordist cannot return to its cluster yet, and keeps trying: {reason}");
                printed = reason;
            }

            await Task.Delay(ReturnRetry, cancellation);
        }
    }

    /// <summary>Whether an obstacle to a return can go away. A disk that the cluster has refused stays refused.</summary>
    private static bool MayPass(Exception e) => e switch
    {
        DataDirectoryException directory => !directory.NeedsOperator,
        _ => NodeStartup.IsRefusal(e),
    };

    /// <summary>Runs the node once. Returns the exit code, or null to restart.</summary>
    private static async Task<int?> RunOnceAsync(NodeStartup startup, ProcessParts process, bool isReturn, CancellationToken cancellation)
    {
        var (settings, capabilities, storageOptions, level) = startup;
        cancellation.ThrowIfCancellationRequested();
        if (isReturn)
            new NodePorts(settings).CheckForReturn();
        else
            settings.CheckPorts();
        if (!storageOptions.AcceptLoss)
            new RefusalFile(settings.Data).ThrowIfPresent();
        using var directory = DataDirectory.Open(settings.Data, settings.Name);
        var log = NodeLog.Open(settings.Config, Path.Combine(directory.Path, "log"), level);
        try
        {
            if (startup.TokenWarning is { } warning)
                log.Warning("{Warning:l}", warning);
            var failure = new NodeFailure(log);
            bool isDowned;
            using (var storage = NodeStorage.Open(directory.StoragePath, storageOptions, failure.ReportStorage))
            {
                directory.CountStart(storage);
                KeepPrivate(directory, log);
                var resources = new NodeResources(directory, storage, failure, log) { LogLevel = level };
                isDowned = await RunAsync(settings, process, capabilities, resources, isReturn, cancellation);
            }

            // Closing the storage commits the last writes, which can also fail.
            if (failure.StartsAgain && !cancellation.IsCancellationRequested)
                return null;
            if (failure.IsReturn || failure.Reason is not { } reason)
            {
                // A node that was asked to stop has done so, even if it was downed meanwhile.
                var exitCode = isDowned && !cancellation.IsCancellationRequested ? ExitDowned : 0;

                // Keep the wording of these messages, because cluster.sh status parses it.
                if (exitCode == 0)
                    log.Information("The node has shut down: it left the cluster");
                else
                    log.Warning("The node has shut down: it was downed by a command, or while it was leaving");
                return exitCode;
            }

            // Print the reason last, after the shutdown's log output.
            await Console.Error.WriteLineAsync($"actordist has ended: {reason}");
            return failure.NeedsOperator ? ExitCannotStart : ExitFailed;
        }
        finally
        {
            await NodeLog.CloseAsync(log);
        }
    }

    /// <summary>Waits for free disk space, so that a node that stopped on a full disk does not fail again at once.</summary>
    private static async Task WaitForRoomAsync(string data, NodeStorageOptions options, CancellationToken cancellation)
    {
        if (NodeStorage.ShortageOf(data, options) is not { } shortage)
            return;
        await Console.Error.WriteLineAsync($"actordist is waiting for free disk space: {shortage}.");
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (NodeStorage.ShortageOf(data, options) is not null)
            await timer.WaitForNextTickAsync(cancellation);
    }

    /// <summary>
    /// A hung write cannot be cancelled, and the storage cannot be closed before it ends. An actor that waits for it keeps the peers' ports
    /// open.
    /// </summary>
    private static async Task WaitForDiskAsync(NodeStorage storage, ActorSystem system)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (storage.PendingWrite is not null)
            await timer.WaitForNextTickAsync(CancellationToken.None);
        await Task.WhenAny(system.WhenTerminated, Task.Delay(TimeSpan.FromSeconds(30), CancellationToken.None));
    }

    /// <summary>The settings that a command line and the environment give.</summary>
    /// <exception cref="SettingException">Names the setting that keeps the node from starting.</exception>
    internal static NodeSettings Read(NodeOptions options) => NodeSettings.From(
        HoconLayers.Load(HoconLayers.Shipped, options, Environment.GetEnvironmentVariables()), options.Seeds);

    private static void WarnOfIgnoredSettings(Config given, ActorSystem system, PeerSettings peers, Logger log)
    {
        foreach (var (path, reason) in IgnoredSettings.Find(given, system.Settings.Config, peers))
            log.Warning("The setting {Path:l} does not apply as given. {Reason:l}", path, reason);
    }

    /// <summary>The node leaves before its host stops, so that HTTP and pbm answer until the shards have moved.</summary>
    private static async Task LeaveAsync(CoordinatedShutdown shutdown, IHostApplicationLifetime host)
    {
        try
        {
            await shutdown.Run(CoordinatedShutdown.ClrExitReason.Instance);
        }
        finally
        {
            // The host awaits the same shutdown, so it reports a failure.
            host.StopApplication();
        }
    }

    /// <summary>Builds the host. That opens the port for peers, which may have been taken or lost since its check.</summary>
    private static WebApplication Build(
        NodeSettings settings, IReadOnlyList<Capability> capabilities, NodeResources resources, Action<IServiceCollection> replace)
    {
        try
        {
            return NodeHost.Build(settings, capabilities, resources, replace);
        }
        catch (Exception e) when (!NodeStartup.IsRefusal(e) && resources.Failure.Reason is null)
        {
            resources.Log.Error(e, "The node could not be built");
            throw new SettingException(e.GetBaseException().Message);
        }
    }

    /// <summary>Runs the host, and returns whether Akka ended it as a downed node.</summary>
    private static async Task<bool> RunAsync(
        NodeSettings settings,
        ProcessParts process,
        IReadOnlyList<Capability> capabilities,
        NodeResources resources,
        bool isReturn,
        CancellationToken cancellation)
    {
        var (directory, failure) = (resources.Directory, resources.Failure);
        var hasStarted = false;
        await using var app = Build(settings, capabilities, resources, services =>
        {
            services.AddSingleton(process.Ports.Lend(process.Standby.StopAsync, KeepsPortsOpen));
            process.Replace(services);
        });
        failure.StopOn(app.Lifetime);
        if (LogThreshold.HidesAkkaDebug(settings.Config))
            resources.Log.Warning("akka.loglevel=DEBUG adds nothing to this log. Set actordist.log.level=debug instead");
        var endpoints = new EndpointsFile(directory.Path);
        app.Lifetime.ApplicationStarted.Register(() => NodeHost.Announce(app, settings, directory.Identity, endpoints));
        app.Lifetime.ApplicationStarted.Register(
            () => WarnOfIgnoredSettings(process.Given, app.Services.GetRequiredService<ActorSystem>(), settings.Peers, resources.Log));
        try
        {
            // A stop waits for the start, because an actor system that has begun to join must leave again.
            await app.StartAsync(CancellationToken.None);
            hasStarted = true;
        }
        catch (Exception) when (failure.IsReturn || (failure.StartsAgain && !cancellation.IsCancellationRequested))
        {
            return false;
        }
        catch (Exception) when (isReturn && failure.Reason is not null)
        {
            // The storage or a replica has failed. That ends a returning node as it ends a running one.
            return false;
        }
        catch (Exception e)
        {
            // Report any start-up error, such as a mistyped value or a port that was just taken. A fatal failure surfaces here only as a
            // cancellation, so prefer its recorded reason.
            throw new SettingException(failure.Reason ?? e.GetBaseException().Message);
        }

        try
        {
            var system = app.Services.GetRequiredService<ActorSystem>();
            var shutdown = CoordinatedShutdown.Get(system);
            using var leave = cancellation.Register(() => _ = LeaveAsync(shutdown, app.Lifetime));
            await app.WaitForShutdownAsync(CancellationToken.None);
            if (failure.StartsAgain && resources.Storage is NodeStorage { PendingWrite: not null } storage)
                await WaitForDiskAsync(storage, system);
            return shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason;
        }
        finally
        {
            endpoints.Delete();
        }

        bool KeepsPortsOpen()
        {
            // A return whose start fails is tried again.
            var isFollowed = !hasStarted || failure.StartsAgain;
            if (isFollowed)
                process.Standby.Start();
            return isFollowed;
        }
    }

    /// <summary>The subfolders matter if the data directory itself stays open, as a volume that belongs to another user does.</summary>
    private static void KeepPrivate(DataDirectory directory, Serilog.ILogger log)
    {
        PrivatePath.CreateFolder(Path.Combine(directory.Path, "log"));
        if (!PrivatePath.TryRestrict(directory.StoragePath))
            log.Warning("Other users may be able to read {Storage:l}. Make this user its owner, and set mode 700.", directory.StoragePath);
    }
}
