using System.Net.Sockets;
using System.Text;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

[FullTier]
public sealed class DisconnectedClientSpec() : ClusterTest(RealCluster.Of(3, Downing.Off, "actordist.crdts.timeout=60s"))
{
    [Fact]
    public async Task Should_answer_the_retry_of_a_client_that_hung_up()
    {
        const string Counter = "v1/crdts/pncounter/hung-up";
        const string Body = """{"act":"inc","by":1}""";
        var (node, slow) = (Home.Node("n1"), Home.Node("n3"));
        using var client = new KeyedDoor([node]);
        await client.OnceAsync("POST", $"{Counter}?w=all", Body);

        // The update is applied on n1, and waits for n3 when the client hangs up.
        await slow.PauseAsync(Cancellation);
        using var socket = new TcpClient();
        await socket.ConnectAsync(NodeSpec.Loopback, node.Spec.HttpPort, Cancellation);
        var head = $"POST /{Counter}?w=all HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: k\r\nContent-Length: {Body.Length}\r\n\r\n";
        await socket.GetStream().WriteAsync(Encoding.ASCII.GetBytes(head + Body), Cancellation);
        await Eventually.HoldsAsync(async () => await CountAsync() == 2, "the update is applied");
        socket.Close();
        Assert.Equal(503, await RetryAsync());
        await slow.ResumeAsync(Cancellation);

        await Eventually.HoldsAsync(async () => await RetryAsync() == 204, "the retry learns the outcome");
        Assert.Equal(2, await CountAsync());

        async Task<int> RetryAsync() => (await client.SendAsync("POST", $"{Counter}?w=all", Body, "k")).Status;

        async Task<int?> CountAsync() => (int?)(await client.SendAsync("GET", $"{Counter}?r=local")).Json()["value"];
    }
}
