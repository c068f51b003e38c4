using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorDist.Autoscale.Cloud;
using Xunit;

namespace ActorDist.Autoscale.Tests.Cloud;

public sealed class HttpCloudSpec
{
    [Fact]
    public async Task A_listing_takes_its_time_from_the_clouds_Date_header()
    {
        using var cloud = new TcpListener(IPAddress.Loopback, 0);
        cloud.Start();
        var answering = AnswerAsync(cloud, "Fri, 18 Dec 2026 00:58:05 GMT");

        using var client = new HttpCloud(
            new CloudSettings(new Uri($"http://{cloud.LocalEndpoint}/"), TimeSpan.FromSeconds(5), MaxConnections: 1), new CloudTraffic());
        var listing = await client.ListAsync("demo/web", TestContext.Current.CancellationToken);
        await answering;

        Assert.Null(listing.Error);
        Assert.Equal(new DateTimeOffset(2026, 12, 18, 0, 58, 5, TimeSpan.Zero).ToUnixTimeMilliseconds(), listing.AtMs);
    }

    [Fact]
    public async Task A_listing_with_too_many_pages_is_an_error()
    {
        using var cloud = new TcpListener(IPAddress.Loopback, 0);
        cloud.Start();
        var answering = Task.WhenAll(Enumerable.Range(0, 8).Select(_ => AnswerAsync(cloud, "Fri, 18 Dec 2026 00:58:05 GMT", """{"servers":[],"next":"more"}""")));
        using var client = new HttpCloud(new CloudSettings(new Uri($"http://{cloud.LocalEndpoint}/"), Eventually.Patience, MaxConnections: 1), new CloudTraffic());

        var listing = await client.ListAsync("demo/web", TestContext.Current.CancellationToken);

        Assert.Contains("more than 8000 servers", listing.Error, StringComparison.Ordinal);
        await answering;
    }

    [Theory]
    [InlineData(404, true, false)]
    [InlineData(503, true, true)]
    [InlineData(404, false, true)]
    public async Task Only_the_inventory_route_is_optional(int status, bool isInventory, bool fails)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var cloud = new TcpListener(IPAddress.Loopback, 0);
        cloud.Start();
        var answering = AnswerAsync(cloud, "Fri, 18 Dec 2026 00:58:05 GMT", "", status);
        using var client = new HttpCloud(
            new CloudSettings(new Uri($"http://{cloud.LocalEndpoint}/"), Eventually.Patience, MaxConnections: 1), new CloudTraffic());

        var listing = await (isInventory ? ((ICloud)client).ListAllAsync(cancellation) : client.ListAsync("demo/web", cancellation));

        Assert.Equal(fails, listing.Error is not null);
        await answering;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_is_unknown_if_the_cloud_stops_after_reading_it(bool deletes)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var cloud = new TcpListener(IPAddress.Loopback, 0);
        cloud.Start();
        using var client = new HttpCloud(
            new CloudSettings(new Uri($"http://{cloud.LocalEndpoint}/"), Eventually.Patience, MaxConnections: 1), new CloudTraffic());

        var call = deletes ? client.DeleteAsync("demo/web", 1, "s1", cancellation) : client.DisownAsync("demo/web", 1, "s1", cancellation);
        using (var connection = await cloud.AcceptTcpClientAsync(cancellation))
        {
            using var request = new StreamReader(connection.GetStream());
            while (!string.IsNullOrEmpty(await request.ReadLineAsync(cancellation)))
            {
                // Skip the request headers.
            }

            cloud.Stop();
        }

        Assert.Equal(CloudOutcome.Unknown, (await call).Outcome);
    }

    private static async Task AnswerAsync(TcpListener cloud, string date, string body = """{"servers":[]}""", int status = 200)
    {
        using var connection = await cloud.AcceptTcpClientAsync(TestContext.Current.CancellationToken);
        await using var stream = connection.GetStream();
        using var request = new StreamReader(stream, leaveOpen: true);
        while (!string.IsNullOrEmpty(await request.ReadLineAsync(TestContext.Current.CancellationToken)))
        {
            // Skip the request headers.
        }

        await stream.WriteAsync(
            Encoding.ASCII.GetBytes($"HTTP/1.1 {status} \r\nDate: {date}\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\n\r\n{body}"),
            TestContext.Current.CancellationToken);
    }
}
