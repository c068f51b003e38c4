using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Xunit;

namespace ActorDist.Lab.Tests.Clients;

/// <summary>
/// A fake node with one scripted answer per request, such as <c>503 {"outcome":"failed"}</c>. An empty answer simulates a crash before the
/// reply. The node also dies after its last answer. A client's questions for the key epoch and the members use up no answer.
/// </summary>
internal sealed class DyingNode : IDisposable
{
    private readonly TcpListener _door = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<string> _asked = [];

    public DyingNode(params string[] answers)
    {
        _door.Start();
        Address = new Uri($"http://{_door.LocalEndpoint}");
        _ = AnswerAsync(answers);
    }

    public Uri Address { get; }

    /// <summary>The request line and headers of each request.</summary>
    public IEnumerable<string> Asked => _asked;

    public void Dispose() => _door.Dispose();

    private async Task AnswerAsync(string[] answers)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var next = 0;
        while (next < answers.Length)
        {
            using var caller = await _door.AcceptTcpClientAsync(cancellation);
            var request = new byte[4096];
            var length = await caller.GetStream().ReadAtLeastAsync(request, 1, throwOnEndOfStream: false, cancellation);
            var asked = Encoding.ASCII.GetString(request, 0, length);
            var answer = "405 ";
            if (asked.Split(' ') is not [_, "/alive" or "/cluster/members", ..])
            {
                _asked.Enqueue(asked);
                answer = answers[next++];
            }

            if (next == answers.Length)
                _door.Stop();
            if (answer is not [_, _, _, ' ', ..])
                continue;
            var body = answer[4..];
            var headers = $"Cluster-Id: ours\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: {body.Length}";
            var response = Encoding.ASCII.GetBytes($"HTTP/1.1 {answer[..3]} Said\r\n{headers}\r\n\r\n{body}");
            await caller.GetStream().WriteAsync(response, cancellation);
        }
    }
}
