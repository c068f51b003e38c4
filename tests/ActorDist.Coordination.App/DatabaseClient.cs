using System.Net;
using System.Net.Sockets;
using System.Text;

namespace ActorDist.Coordination.App;

/// <summary>A line-based connection to the test, which no partition affects.</summary>
internal sealed class DatabaseClient : IDisposable
{
    private readonly TcpClient _client = new(AddressFamily.InterNetwork) { NoDelay = true };
    private readonly Lock _lock = new();
    private readonly StreamReader _reader;
    private readonly string _node;

    public DatabaseClient(string node, int port)
    {
        _client.Connect(IPAddress.Loopback, port);
        (_node, _reader) = (node, new StreamReader(_client.GetStream()));
    }

    public void Send(string line)
    {
        lock (_lock)
            _reader.BaseStream.Write(Encoding.UTF8.GetBytes($"{_node}|{line}\n"));
    }

    public Task<string?> ReadAsync() => _reader.ReadLineAsync();

    public void Dispose() => _client.Dispose();
}
