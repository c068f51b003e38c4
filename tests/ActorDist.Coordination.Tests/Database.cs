using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorDist.Core.Recipes.Fencing;

namespace ActorDist.Coordination.Tests;

/// <summary>The resource that the leases protect. It records writes in order of arrival, and passes the test's commands to the nodes.</summary>
internal sealed class Database : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<Write> _writes = new();
    private readonly ConcurrentDictionary<string, Write> _running = new(StringComparer.Ordinal);

    public Database()
    {
        _listener.Start();
        _ = ServeAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>The connections of the nodes that are Up.</summary>
    public ConcurrentDictionary<string, Stream> Ready { get; } = new(StringComparer.Ordinal);

    /// <summary>The last write of each actor that has not stopped.</summary>
    public ICollection<Write> Running => _running.Values;

    public int Count => _writes.Count;

    public async Task SendAsync(string node, params IEnumerable<string> lines) =>
        await Ready[node].WriteAsync(Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => $"{line}\n"))));

    /// <summary>Accepted writes of an actor after another actor's write to the same key was accepted. Actors are told apart without tokens.</summary>
    /// <param name="isFenced">Whether the database rejects old tokens, or accepts everything.</param>
    public IEnumerable<string> Overlaps(bool isFenced)
    {
        foreach (var writes in _writes.GroupBy(write => write.Key, StringComparer.Ordinal))
        {
            var (fence, seen, owner) = (new Fence(), new HashSet<Guid>(), writes.First());
            foreach (var write in writes.Where(write => !isFenced || fence.Admit(write.Token)))
            {
                if (seen.Add(write.Actor))
                    owner = write;
                else if (write.Actor != owner.Actor)
                    yield return $"{write.Key}: {write.Node} wrote with token {write.Token} after {owner.Node} with {owner.Token}";
            }
        }
    }

    /// <summary>Running actors whose writes the fence rejects.</summary>
    public IEnumerable<Write> FencedOut()
    {
        var tokens = _writes.ToLookup(write => write.Key, write => write.Token, StringComparer.Ordinal);
        return Running.Where(write => !new Fence(tokens[write.Key].Max()).Admit(write.Token));
    }

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        var node = "";
        try
        {
            using var client = await _listener.AcceptTcpClientAsync();
            _ = ServeAsync();
            using var reader = new StreamReader(client.GetStream());
            while ((await reader.ReadLineAsync())?.Split('|') is { } fields)
            {
                node = fields[0];
                if (fields is not [_, var key, var actor, var token, var state])
                {
                    Ready[node] = reader.BaseStream;
                    continue;
                }

                _writes.Enqueue(_running[actor] = new Write(node, key, Guid.Parse(actor), long.Parse(token, CultureInfo.InvariantCulture)));
                if (state is "stopped")
                    _running.TryRemove(actor, out _);
            }
        }
        catch (Exception e) when (e is IOException or SocketException or ObjectDisposedException)
        {
            // The node was killed, or the test is over.
        }

        Ready.TryRemove(node, out _);
    }

    public sealed record Write(string Node, string Key, Guid Actor, long Token);
}
