using ActorDist.Cluster.Storage;
using ActorDist.Node.Access;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Logging;

namespace ActorDist.Node.Hosting;

/// <summary>One node from its start to its end: settings, data directory and ports are checked before anything runs.</summary>
public static class NodeProcess
{
    /// <summary>The process's exit code where its settings or its machine keep it from starting.</summary>
    internal const int ExitCannotStart = 2;

    private const int ExitFailed = 1;

    /// <summary>Runs a node until it has left the cluster.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, CancellationToken cancellation) => RunAsync(options, static _ => { }, cancellation);

    /// <summary>Runs a node that can do more.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="more">What it can do beside what every node can; the same on all nodes of a cluster.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, IReadOnlyList<Capability> more, CancellationToken cancellation) =>
        RunAsync(options, more, static _ => { }, cancellation);

    /// <summary>Runs a node of which some parts are others.</summary>
    /// <param name="options">The command line.</param>
    /// <param name="replace">Puts them in the place of the node's own, before anything is made.</param>
    /// <param name="cancellation">Makes the node leave.</param>
    /// <returns>The process's exit code.</returns>
    public static Task<int> RunAsync(NodeOptions options, Action<IServiceCollection> replace, CancellationToken cancellation) =>
        RunAsync(options, [], replace, cancellation);

    private static async Task<int> RunAsync(
        NodeOptions options, IReadOnlyList<Capability> more, Action<IServiceCollection> replace, CancellationToken cancellation)
    {
        for (var isAgain = false; ; isAgain = true)
        {
            try
            {
                if (await RunOnceAsync(options, more, replace, isAgain, cancellation) is { } exitCode)
                    return exitCode;
            }
            catch (OperationCanceledException) when (isAgain && cancellation.IsCancellationRequested)
            {
                // While it waited for room.
                return 0;
            }

            // What the start that has ended left for the end of the process.
            Environment.ExitCode = 0;
        }
    }

    /// <summary>One start of the node; null where it is to start again.</summary>
    private static async Task<int?> RunOnceAsync(
        NodeOptions options, IReadOnlyList<Capability> more, Action<IServiceCollection> replace, bool isAgain, CancellationToken cancellation)
    {
        DirectLoopback.Install();
        try
        {
            var (settings, standard, storageOptions, level) = await NodeStartup.ReadAsync(options, cancellation);
            IReadOnlyList<Capability> capabilities = [.. standard, .. more];
            if (isAgain)
                await WaitForRoomAsync(settings.Data, storageOptions, cancellation);
            settings.CheckPorts();
            using var directory = DataDirectory.Open(settings.Data, settings.Name);
            var log = NodeLog.Open(settings.Config, Path.Combine(directory.Path, "log"), level);
            try
            {
                var failure = new NodeFailure();
                using (var storage = NodeStorage.Open(directory.StoragePath, storageOptions, failure.Report))
                {
                    directory.CountStart(storage);
                    await RunAsync(settings, capabilities, new NodeResources(directory, storage, failure, log) { LogLevel = level }, replace, cancellation);
                    if (failure.StartsAgain && !cancellation.IsCancellationRequested)
                        return null;
                }

                if (failure.Reason is not { } reason)
                {
                    // cluster.sh status reads this line. Akka sets an exit code only after a downing.
                    if (Environment.ExitCode == 0)
                        log.Information("The node has shut down: it left the cluster");
                    else
                        log.Warning("The node has shut down: it was downed, by a command or after it lost contact with the majority");
                    return Environment.ExitCode;
                }
                // The last word, behind all that was logged while the node left; closing the storage may have failed too.
                await Console.Error.WriteLineAsync($"actordist has ended: {reason}");
                return failure.IsMisconfigured ? ExitCannotStart : ExitFailed;
            }
            finally
            {
                await NodeLog.CloseAsync(log);
            }
        }
        catch (Exception e) when (NodeStartup.IsRefusal(e))
        {
            await Console.Error.WriteLineAsync($"actordist cannot start: {e.Message.ReplaceLineEndings(" ")}");
            return ExitCannotStart;
        }
    }

    /// <summary>One that has ended on a full disk would do so again.</summary>
    private static async Task WaitForRoomAsync(string data, NodeStorageOptions options, CancellationToken cancellation)
    {
        if (NodeStorage.ShortageOf(data, options) is not { } shortage)
            return;
        await Console.Error.WriteLineAsync($"actordist is waiting for free disk space: {shortage}.");
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (NodeStorage.ShortageOf(data, options) is not null)
            await timer.WaitForNextTickAsync(cancellation);
    }

    /// <summary>The settings that a command line and the environment give.</summary>
    /// <exception cref="SettingException">Names the setting that keeps the node from starting.</exception>
    internal static NodeSettings Read(NodeOptions options) => NodeSettings.From(
        HoconLayers.Load(HoconLayers.Shipped, options, Environment.GetEnvironmentVariables()), options.Seeds);

    private static async Task RunAsync(
        NodeSettings settings, IReadOnlyList<Capability> capabilities, NodeResources resources, Action<IServiceCollection> replace, CancellationToken cancellation)
    {
        var (directory, failure) = (resources.Directory, resources.Failure);
        await using var app = NodeHost.Build(settings, capabilities, resources, replace);
        failure.StopOn(app.Lifetime, resources.Log);
        if (OpenAccess.Applies(settings))
            resources.Log.Warning($"{OpenAccess.Problem}. {OpenAccess.Remedy}");
        var endpoints = new EndpointsFile(directory.Path);
        app.Lifetime.ApplicationStarted.Register(() => NodeHost.Announce(app, settings, directory.Identity, endpoints));
        try
        {
            await app.StartAsync(cancellation);
        }
        catch (Exception) when (failure.StartsAgain && !cancellation.IsCancellationRequested)
        {
            return;
        }
        catch (Exception e)
        {
            // Whatever a part refuses to start with: a value of the wrong type, a port that was taken just now. A failure that ends the node while
            // it starts cancels the start, which says nothing.
            throw new SettingException(failure.Reason ?? e.GetBaseException().Message);
        }

        try
        {
            await app.WaitForShutdownAsync(cancellation);
        }
        finally
        {
            endpoints.Delete();
        }
    }
}
