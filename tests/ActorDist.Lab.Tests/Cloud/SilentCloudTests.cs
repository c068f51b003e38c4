using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Commands;
using Xunit;

namespace ActorDist.Lab.Tests.Cloud;

/// <summary>A cloud that is starting or paused accepts connections, but does not answer.</summary>
public sealed class SilentCloudTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public SilentCloudTests() => _listener.Start();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Uri Address => new($"http://{_listener.LocalEndpoint}/");

    [Fact]
    [FullTier]
    [Slow]
    public async Task A_timeout_counts_as_no_answer() => Assert.False(await new CloudClient(Address).AnswersAsync(Cancellation));

    [Fact]
    public async Task A_command_that_ends_with_a_timeout_says_so()
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(50) };
        await using var errors = new StringWriter();
        var command = new Command("read").WithAction(async (_, cancellation) =>
        {
            await http.GetStringAsync(Address, cancellation);
            return CommandAction.Done;
        });
        var configuration = new InvocationConfiguration { Error = errors, ProcessTerminationTimeout = null };

        var exitCode = await command.Parse("").InvokeAsync(configuration, Cancellation);

        Assert.Equal(CommandAction.Failed, exitCode);
        Assert.StartsWith("error: An operation timed out.", errors.ToString(), StringComparison.Ordinal);
    }

    public void Dispose() => _listener.Dispose();
}
