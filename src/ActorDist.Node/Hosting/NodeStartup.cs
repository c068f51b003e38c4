using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Storage;
using ActorDist.Faults.Hocon;
using ActorDist.Node.Access;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Logging;
using ActorDist.Node.Telemetry;
using Akka.Configuration;
using Serilog.Core;

namespace ActorDist.Node.Hosting;

/// <summary>The validated settings of a node. Start-up and <c>actordist check</c> both get them here.</summary>
internal sealed record NodeStartup(
    NodeSettings Settings, IReadOnlyList<Capability> Capabilities, NodeStorageOptions Storage, LoggingLevelSwitch LogLevel)
{
    /// <summary>Set if the node should have verified its tokens, and could not.</summary>
    public string? TokenWarning { get; private init; }

    /// <summary>Whether an exception is a reason not to start, with a message for the operator.</summary>
    public static bool IsRefusal(Exception e) =>
        e is SettingException or ConfigurationException or DataDirectoryException or StorageFailedException;

    /// <summary>Reads and validates every setting without changing anything. Its errors satisfy <see cref="IsRefusal"/>.</summary>
    public static async Task<NodeStartup> ReadAsync(NodeOptions options, CancellationToken cancellation) =>
        await ReadAsync(options, LoadedHocon.Read(options), cancellation);

    /// <inheritdoc cref="ReadAsync(NodeOptions, CancellationToken)"/>
    public static async Task<NodeStartup> ReadAsync(NodeOptions options, LoadedHocon hocon, CancellationToken cancellation)
    {
        if (PlatformCheck.Obstacle() is { } obstacle)
            throw new SettingException(obstacle);
        var settings = NodeSettings.From(hocon.All, options.Seeds);
        var config = settings.Config;
        var storage = NodeStorageOptions.FromConfig(config.GetConfig("actordist.storage"));
        var startup = new NodeStartup(settings, NodeCapabilities.Of(config), storage, LogThreshold.Read(config));

        // Read these settings now to validate them. Otherwise an error would appear only after the node has begun to start.
        _ = NodeTelemetry.IsEnabled(config);
        _ = config.Switch("petabridge.cmd.log-palettes-on-startup");
        RequirePositive("actordist.log.file-size", path => config.Size(path));
        RequirePositive("actordist.log.files", path => config.Whole(path));
        RequirePositive("actordist.node.join-retry", path => config.Time(path).Ticks);

        RequireTokenIfExpected(settings, hocon.Given);
        if (config.Switch("actordist.node.verify-tokens") && DataDirectory.Inspect(settings.Data, settings.Name).IsNew)
            return startup with { TokenWarning = await RetiredTokens.VerifyAsync(settings, cancellation) };
        return startup;

        void RequirePositive(string path, Func<string, long> read)
        {
            if (read(path) <= 0)
                throw new SettingException($"{path} must be above 0; it is '{config.GetString(path)}'.");
        }
    }

    /// <summary>
    /// Delays the start until the tokens are verified. Call it before the data directory is created, because only a first start verifies.
    /// </summary>
    public async Task<NodeStartup> WithVerifiedTokensAsync(CancellationToken cancellation)
    {
        if (TokenWarning is null || !RetiredTokens.ExpectsAnswer(Settings))
            return this;

        await Console.Error.WriteLineAsync(
            $"actordist is waiting for another node to answer on HTTPS port {Settings.Http.Port}. {TokenWarning}. "
            + "To start without this check, set actordist.node.verify-tokens = off.");
        return this with { TokenWarning = await RetiredTokens.WaitForAnswerAsync(Settings, cancellation) };
    }

    /// <summary>
    /// The settings for the next actor system of this process. It keeps the resolved address, the cloud's settings, and the certificates
    /// and tokens in use. Reading them again could fail: a partition may hide the name server, and a file may be half renewed.
    /// </summary>
    public NodeStartup ForReturn() => this with
    {
        Settings = Settings with { Clock = NodeClock.From(Settings.Config) },
        LogLevel = LogThreshold.Read(Settings.Config),
        TokenWarning = null,
    };

    /// <summary>The default guards reads only if there is a token. An operator who writes the setting out expects one.</summary>
    private static void RequireTokenIfExpected(NodeSettings settings, Config given)
    {
        const string Setting = "actordist.http.authenticate-reads";
        if (!settings.AuthenticatesReads || !settings.HttpTokens.IsEmpty)
            return;

        if (given.HasPath(Setting))
            throw new SettingException($"{Setting} requires a token. Set actordist.token-file or ACTORDIST_TOKEN.");
    }
}
