using System.Net;
using ActorDist.Node;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class DirectLoopbackTests
{
    private static readonly Uri Proxy = new("http://proxy.example:3128");

    [Theory]
    [InlineData("http://127.0.0.1:8081/", true)]
    [InlineData("http://127.1.0.2:8081/", true)]
    [InlineData("http://localhost:8081/", true)]
    [InlineData("http://[::1]:8081/", true)]
    [InlineData("http://cloud.example/", false)]
    [InlineData("http://10.77.0.1:8081/", false)]
    public void Should_reach_this_machine_without_the_proxy_and_others_through_it(string url, bool isDirect)
    {
        var proxy = new DirectLoopback(new WebProxy(Proxy));
        Assert.Equal(isDirect, proxy.IsBypassed(new Uri(url)));
        Assert.Equal(isDirect ? null : Proxy, proxy.GetProxy(new Uri(url)));
    }
}
