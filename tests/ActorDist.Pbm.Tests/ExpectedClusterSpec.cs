using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using ActorDist.Pbm.CommandLine;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>The user chose n1, which lists an address for n2. A node named n2 listens there.</summary>
public sealed class ExpectedClusterSpec
{
    private const string Token = "secret";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ours", "ours", true, true)]
    [InlineData("ours", "another", true, false)]
    [InlineData("ours", "another", false, false)]
    [InlineData("ours", null, true, false)]
    [InlineData(null, null, true, false)]
    [InlineData("ours", null, false, false)]
    [InlineData(null, null, false, true)]
    public async Task A_failover_and_the_token_stay_in_the_cluster(string? firstId, string? secondId, bool isBehindTunnel, bool moves)
    {
        foreach (var requiresToken in (bool[])[false, true])
        {
            using var first = new Listener("n1", firstId, requiresToken);
            using var second = new Listener("n2", secondId, requiresToken);
            var advertised = isBehindTunnel ? "127.0.0.1:1" : first.Address;
            first.Start([new { name = "n1", pbm = advertised }, new { name = "n2", pbm = second.Address }]);
            second.Start([]);
            var line = Invocation.ParseLine($"{first.Address} --token {Token} cluster show");
            await using var session = new Session(line, TextWriter.Null, TextWriter.Null);

            var next = await session.FailOverAsync(await session.ConnectAsync(line, Cancel), "n1 is gone", line, Cancel);

            Assert.Equal(moves ? "n2" : "n1", next.Hello.Node);
            Assert.Equal(moves && requiresToken, second.SawToken);
        }
    }

    /// <summary>Answers each greeting, and then closes the connection.</summary>
    private sealed class Listener(string node, string? cluster, bool requiresToken) : IDisposable
    {
        private readonly TcpListener _socket = Listen();

        public string Address => $"{_socket.LocalEndpoint}";

        public bool SawToken { get; private set; }

        public void Start(object[] nodes) => _ = GreetAsync(nodes);

        public void Dispose() => _socket.Dispose();

        private static TcpListener Listen()
        {
            var socket = new TcpListener(IPAddress.Loopback, 0);
            socket.Start();
            return socket;
        }

        private async Task GreetAsync(object[] nodes)
        {
            for (var greeted = 0; greeted < 4; greeted++)
            {
                using var client = await _socket.AcceptTcpClientAsync(Cancel);
                using var reader = new StreamReader(client.GetStream());
                var hasToken = (await reader.ReadLineAsync(Cancel))!.Contains(Token, StringComparison.Ordinal);
                SawToken |= hasToken;
                var type = requiresToken && !hasToken ? "error" : "hello";
                var frame = JsonSerializer.Serialize(new { type, node, cluster, nodes });
                await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(frame + "\n"), Cancel);
            }
        }
    }
}
