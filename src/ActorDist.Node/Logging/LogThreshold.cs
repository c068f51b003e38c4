using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Node.Configuration;
using Akka.Actor;
using Akka.Configuration;
using Serilog.Core;
using Serilog.Events;
using AkkaLevel = Akka.Event.LogLevel;

namespace ActorDist.Node.Logging;

/// <summary>Controls the node's minimum log level. Akka emits debug events only if the level is debug.</summary>
/// <param name="level">The log's level switch.</param>
/// <param name="system">Resolves the actor system, which starts later.</param>
internal sealed class LogThreshold(LoggingLevelSwitch level, Func<ActorSystem> system) : ILogThreshold
{
    private static readonly LogEventLevel[] Levels = [LogEventLevel.Debug, LogEventLevel.Information, LogEventLevel.Warning, LogEventLevel.Error];

    /// <inheritdoc/>
    public string Level
    {
        get => ILogThreshold.Levels[Array.IndexOf(Levels, level.MinimumLevel)];
        set
        {
            level.MinimumLevel = Parse(value) ?? throw new ArgumentException($"There is no level '{value}'.", nameof(value));
            // Keep Akka at info or below, so that pbm log shows info events regardless of this level.
            system().EventStream.SetLogLevel(level.MinimumLevel == LogEventLevel.Debug ? AkkaLevel.DebugLevel : AkkaLevel.InfoLevel);
        }
    }

    /// <summary>Reads the initial level.</summary>
    /// <exception cref="SettingException">The level is invalid.</exception>
    public static LoggingLevelSwitch Read(Config config)
    {
        var text = config.GetString("actordist.log.level");
        return new LoggingLevelSwitch(Parse(text)
            ?? throw new SettingException($"actordist.log.level must be {string.Join(", ", ILogThreshold.Levels.SkipLast(1))} or error; it is '{text}'."));
    }

    internal static bool HidesAkkaDebug(Config config) =>
        string.Equals(config.GetString("akka.loglevel"), "debug", StringComparison.OrdinalIgnoreCase)
        && Read(config).MinimumLevel != LogEventLevel.Debug;

    private static LogEventLevel? Parse(string text) =>
        ILogThreshold.Levels.ToList().IndexOf(text) is >= 0 and var rank ? Levels[rank] : null;
}
