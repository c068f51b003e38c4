using ActorDist.Faults.Hocon;
using Akka.Configuration;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting.Compact;

namespace ActorDist.Node.Logging;

/// <summary>The node's log: one line of text per event on the console, and JSON in a rolling file.</summary>
internal static class NodeLog
{
    /// <summary>Lets the simulator see the errors of the logs that are opened afterwards.</summary>
    internal static ILogEventSink? ErrorSink { get; set; }

    /// <summary>Opens the log with a minimum level that can change at run time.</summary>
    public static Logger Open(Config config, string folder, LoggingLevelSwitch level)
    {
        var section = config.GetConfig("actordist.log");
        var log = new LoggerConfiguration()
            .MinimumLevel.ControlledBy(level)
            .MinimumLevel.Override("Microsoft", LogEventLevel.Warning)
            .WriteTo.Console(new OneLineFormatter())
            .WriteTo.File(
                new CompactJsonFormatter(),
                Path.Combine(folder, "actordist-.log"),
                rollingInterval: RollingInterval.Day,
                rollOnFileSizeLimit: true,
                fileSizeLimitBytes: section.Size("file-size", "actordist.log"),
                retainedFileCountLimit: section.Whole("files", "actordist.log"));
        return (ErrorSink is { } sink ? log.WriteTo.Sink(sink, LogEventLevel.Error) : log).CreateLogger();
    }

    /// <summary>Closes the log. If the disk is full, the last lines appear only on the console.</summary>
    public static async Task CloseAsync(Logger log)
    {
        try
        {
            await log.DisposeAsync();
        }
        catch (IOException e)
        {
            await Console.Error.WriteLineAsync($"The log file lacks its last lines: {e.Message}");
        }
    }
}
