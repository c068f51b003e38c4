using System.Net;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Membership;
using Akka.Event;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class HostAddressTests
{
    [Theory]
    [InlineData(" Node1.Example ", "node1.example:9110")]
    [InlineData("n1:443", "n1:443")]
    [InlineData("10.0.0.1:65535", "10.0.0.1:65535")]
    [InlineData("FD00:0::1", "[fd00::1]:9110")]
    [InlineData("[::1]", "[::1]:9110")]
    [InlineData("[::1]:80", "[::1]:80")]
    [InlineData("10.1", null)]
    [InlineData("010.0.0.1", null)]
    [InlineData("10.0.0.256", null)]
    [InlineData("[::1]:80:80", null)]
    [InlineData("[::1", null)]
    [InlineData("a..b", null)]
    [InlineData("n1:0", null)]
    [InlineData("n1:65536", null)]
    [InlineData("", null)]
    public void Should_parse_or_reject(string text, string? expected)
    {
        var address = HostAddress.Parse(text, 9110);
        Assert.Equal(expected, address?.ToString());
        Assert.Equal(address, HostAddress.Parse(expected));
    }

    [Theory]
    [InlineData("https://0.0.0.0:443", "0.0.0.0:443")]
    [InlineData("http://[::]:80", "[::]:80")]
    public void Should_keep_the_default_port_of_a_url(string url, string expected) =>
        Assert.Equal(expected, HostAddress.Of(new Uri(url)).ToString());

    [Fact]
    public async Task Should_probe_only_an_address_at_which_the_member_answered()
    {
        var cancel = TestContext.Current.CancellationToken;
        var member = new MemberKey("akka.tcp://actordist@127.0.0.1:4053", 7);
        using var listener = new HelloListener(new IPEndPoint(IPAddress.Loopback, 0), member, NoLogger.Instance);
        var wrongFamily = $"[::1]:{listener.EndPoint.Port}";
        Assert.Null(HelloLocator.OnLoopback(member, wrongFamily));
        Assert.Equal(listener.EndPoint, await HelloLocator.FindAsync(member, wrongFamily, cancel));
        Assert.Null(await HelloLocator.FindAsync(member with { Uid = 8 }, wrongFamily, cancel));
    }
}
