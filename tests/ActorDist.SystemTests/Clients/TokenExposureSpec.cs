using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The client's token must not cross the network unencrypted. Creating a client sends nothing.</summary>
public sealed class TokenExposureSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("http://node2.example:8081")]
    [InlineData("http://192.0.2.7:8081")]
    [InlineData("http://localhost.example:8081")]
    public void A_plain_address_of_another_machine_is_rejected_unless_it_is_allowed(string address)
    {
        var options = new ClientOptions(new Uri("https://node1.example:8081"), new Uri(address)) { Token = "secret" };

        var error = Assert.Throws<ArgumentException>(() => new ClusterClient(options));

        Assert.Contains(options.Nodes[1].Authority, error.Message, StringComparison.Ordinal);
        Assert.Null(ErrorOf(options with { AllowsUnencryptedToken = true }));
        Assert.Null(ErrorOf(options with { Token = null }));
    }

    [Theory]
    [InlineData("https://node1.example:8081")]
    [InlineData("http://localhost:8081")]
    [InlineData("http://127.1.0.2:8081")]
    [InlineData("http://[::1]:8081")]
    public void An_encrypted_or_local_address_is_accepted(string address) =>
        Assert.Null(ErrorOf(new ClientOptions(new Uri(address)) { Token = "secret" }));

    [Fact]
    public async Task A_route_that_names_another_host_is_rejected()
    {
        await using var node = await StubNode.StartAsync();
        using var client = new ClusterClient(new ClientOptions(node.Address) { Token = "secret" });

        // The client does not count 0.0.0.0 as local, and it cannot lead off this machine.
        await Assert.ThrowsAsync<ArgumentException>(() => client.AskAsync($"http://0.0.0.0:{node.Address.Port}/v1/groups", Cancellation));
    }

    [Fact]
    public async Task A_redirect_is_not_followed()
    {
        await using var node = await StubNode.StartAsync();
        await using var target = await StubNode.StartAsync();
        node.Answer = http =>
        {
            http.Response.Redirect($"{target.Address}v1/groups", permanent: false);
            return Task.CompletedTask;
        };
        using var client = new ClusterClient(new ClientOptions(node.Address) { Token = "secret", Patience = TimeSpan.Zero });

        Assert.NotNull(await Record.ExceptionAsync(() => client.AskAsync("v1/groups", Cancellation)));

        Assert.NotEmpty(node.Paths);
        Assert.Equal(0, target.Connections);
    }

    private static Exception? ErrorOf(ClientOptions options) => Record.Exception(() => new ClusterClient(options).Dispose());
}
