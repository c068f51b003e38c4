using System.Globalization;
using Serilog.Events;
using Serilog.Formatting;
using Serilog.Formatting.Display;

namespace ActorDist.Node.Logging;

/// <summary>Formats an event as one line: time, level, message and any exception.</summary>
internal sealed class OneLineFormatter : ITextFormatter
{
    /// <summary>The format <c>l</c> leaves out the quotes that Serilog puts around strings.</summary>
    private static readonly MessageTemplateTextFormatter Message = new("{Message:l}", CultureInfo.InvariantCulture);

    /// <inheritdoc />
    public void Format(LogEvent logEvent, TextWriter output)
    {
        output.Write(logEvent.Timestamp.ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture));
        output.Write(logEvent.Level switch
        {
            LogEventLevel.Verbose or LogEventLevel.Debug => " debug ",
            LogEventLevel.Information => " info  ",
            LogEventLevel.Warning => " warn  ",
            _ => " error ",
        });
        using var text = new StringWriter();
        Message.Format(logEvent, text);
        if (logEvent.Exception is { } exception)
            text.Write($"\n{exception}");
        output.WriteLine(text.ToString().ReplaceLineEndings(" | "));
    }
}
