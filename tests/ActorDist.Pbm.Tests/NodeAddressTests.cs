using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Protocol;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class NodeAddressTests
{
    [Theory]
    [InlineData("10.77.0.1", "10.77.0.1:9110")]
    [InlineData("10.77.0.1:9111", "10.77.0.1:9111")]
    [InlineData("node1.example", "node1.example:9110")]
    [InlineData("node1:9111", "node1:9111")]
    [InlineData("localhost", "localhost:9110")]
    [InlineData("::1", "[::1]:9110")]
    [InlineData("[::1]", "[::1]:9110")]
    [InlineData("[::1]:9111", "[::1]:9111")]
    public void Should_take_the_usual_port_where_none_is_given(string text, string address)
    {
        Assert.True(NodeAddress.TryParse(text, out var parsed));
        Assert.Equal(address, parsed.ToString());
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("1")]
    [InlineData("--json")]
    [InlineData("node1:")]
    [InlineData("node1:70000")]
    [InlineData(":9110")]
    [InlineData("")]
    [InlineData(null)]
    public void A_word_that_is_not_an_address_is_left_to_the_command(string? text) => Assert.False(NodeAddress.TryParse(text, out _));

    [Theory]
    [InlineData("somehost cluster show", "somehost:9110")]
    [InlineData("somehost --json register get -k a", "somehost:9110")]
    [InlineData("somehost -f commands", "somehost:9110")]
    [InlineData("help cluster show", null)]
    [InlineData("autoscale cloud show", null)]
    [InlineData("tally log -n visits", null)]
    public void Should_take_a_short_name_before_a_command_as_the_host(string line, string? address) =>
        Assert.Equal(address, Invocation.Parse(line.Split(' ')).Address?.ToString());
}
