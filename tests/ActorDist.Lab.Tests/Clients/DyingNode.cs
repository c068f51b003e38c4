using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Xunit;

namespace ActorDist.Lab.Tests.Clients;

/// <summary>
/// A fake node with one scripted answer per request, such as <c>503 {"outcome":"failed"}</c>. An empty answer simulates a crash before the
/// reply. The node also dies after its last answer.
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
        for (var i = 0; i < answers.Length; i++)
        {
            using var caller = await _door.AcceptTcpClientAsync(cancellation);
            if (i == answers.Length - 1)
                _door.Stop();
            var request = new byte[4096];
            _asked.Enqueue(Encoding.ASCII.GetString(request, 0, await caller.GetStream().ReadAtLeastAsync(request, 1, throwOnEndOfStream: false, cancellation)));
            if (answers[i] is not [_, _, _, ' ', ..] answer)
                continue;
            var body = answer[4..];
            await caller.GetStream().WriteAsync(
                Encoding.ASCII.GetBytes($"HTTP/1.1 {answer[..3]} Said\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}"),
                cancellation);
        }
    }
}
