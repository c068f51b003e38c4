using System.Text.Json;
using ActorDist.Management.Files;

namespace ActorDist.Node.Configuration;

/// <summary>
/// The file endpoints.json, which lists the ports that a node has bound, for scripts that configure port 0. It exists from the time all
/// listeners are open until shutdown.
/// </summary>
/// <param name="directory">The data directory.</param>
internal sealed class EndpointsFile(string directory)
{
    private readonly string _path = Path.Combine(directory, "endpoints.json");

    /// <summary>Writes the file atomically.</summary>
    public void Write(Endpoints endpoints) =>
        AtomicFile.WriteAllText(_path, JsonSerializer.Serialize(endpoints, EndpointsJson.Default.Endpoints));

    /// <summary>The endpoints, or null if the node has not written them.</summary>
    internal Endpoints? Read() =>
        File.Exists(_path) ? JsonSerializer.Deserialize(File.ReadAllText(_path), EndpointsJson.Default.Endpoints) : null;

    /// <summary>Removes the file.</summary>
    public void Delete() => File.Delete(_path);
}

/// <summary>Where a node listens.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Address">Its address as a member.</param>
/// <param name="Http">HTTP, as host:port.</param>
/// <param name="Http2">HTTP/2 without TLS, as host:port.</param>
/// <param name="Pbm">The command host, as host:port.</param>
/// <param name="Pid">The process.</param>
/// <param name="Incarnation">How many times the node was started on its data directory.</param>
internal sealed record Endpoints(string Name, string Address, string Http, string Http2, string Pbm, int Pid, long Incarnation);
