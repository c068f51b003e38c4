using ActorDist.Node.Logging;
using Serilog.Events;
using Serilog.Parsing;
using Xunit;

namespace ActorDist.Node.Tests.Logging;

public sealed class OneLineFormatterTests
{
    [Fact]
    public void An_event_with_line_breaks_and_an_exception_takes_one_line_without_quotes()
    {
        var logged = new LogEvent(
            new DateTimeOffset(2030, 1, 2, 3, 4, 5, 678, TimeSpan.Zero),
            LogEventLevel.Warning,
            new IOException("disk\nfull"),
            new MessageTemplateParser().Parse("Key {Key} has {Count} siblings"),
            [new LogEventProperty("Key", new ScalarValue("a\r\nb")), new LogEventProperty("Count", new ScalarValue(2))]);
        using var output = new StringWriter();

        new OneLineFormatter().Format(logged, output);

        var expected = $"03:04:05.678 warn  Key a | b has 2 siblings | System.IO.IOException: disk | full{output.NewLine}";
        Assert.Equal(expected, output.ToString());
    }
}
