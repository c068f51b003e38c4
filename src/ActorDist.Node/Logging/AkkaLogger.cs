using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Dispatch;
using Akka.Event;
using Serilog.Events;
using LogEvent = Akka.Event.LogEvent;
using LogLevel = Akka.Event.LogLevel;

namespace ActorDist.Node.Logging;

/// <summary>
/// Forwards Akka's log events to the node's log. Akka.Hosting's bridge is not used, because it fills positional placeholders in order of
/// appearance and so swaps the values in "{1} {0}".
/// </summary>
internal sealed class AkkaLogger : ReceiveActor, IRequiresMessageQueue<ILoggerMessageQueueSemantics>
{
    private readonly Serilog.ILogger _log;

    /// <summary>Called by Akka.</summary>
    public AkkaLogger()
    {
        _log = Context.System.Settings.Setup.Get<Target>().Value.Log;
        Receive<InitializeLogger>(_ => Sender.Tell(new LoggerInitialized()));
        Receive<LogEvent>(Write);
    }

    private void Write(LogEvent e)
    {
        var log = _log.ForContext("Source", e.LogSource);
        if (e is Error)
            log = log.ForContext(e.LogClass);
        if (e.Message is LogMessage message && !message.Format.Contains("{0", StringComparison.Ordinal))
        {
            log.Write(Level(e), e.Cause, message.Format, [.. message.Parameters()]);
        }
        else
        {
            log.Write(Level(e), e.Cause, "{Text:l}", e.Message?.ToString());
        }
    }

    private static LogEventLevel Level(LogEvent e) => e.LogLevel() switch
    {
        LogLevel.DebugLevel => LogEventLevel.Debug,
        LogLevel.InfoLevel => LogEventLevel.Information,
        LogLevel.WarningLevel when IsQuarantineNotice(e) => LogEventLevel.Debug,
        LogLevel.WarningLevel => LogEventLevel.Warning,
        _ => LogEventLevel.Error,
    };

    /// <summary>
    /// Akka.Cluster repeats each quarantine as a warning, after Akka.Remote or the crash evidence has logged its cause. The latter also
    /// quarantines a member that has left cleanly.
    /// </summary>
    private static bool IsQuarantineNotice(LogEvent e) =>
        e.Message is LogMessage message && message.Format.Contains("Marking node as TERMINATED", StringComparison.Ordinal);

    /// <summary>Passes the node's log to the logger actor, which Akka constructs.</summary>
    /// <param name="log">The node's log.</param>
    public sealed class Target(Serilog.ILogger log) : Setup
    {
        /// <summary>The node's log.</summary>
        public Serilog.ILogger Log { get; } = log;
    }
}
