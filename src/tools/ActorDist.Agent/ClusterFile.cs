using System.Text.Json;

namespace ActorDist.Agent;

/// <summary>The fields of the launcher's <c>cluster.json</c> that the agent uses.</summary>
internal sealed record ClusterFile(IReadOnlyList<ClusterFile.Node> Nodes, int? DashboardPort)
{
    public static string PathIn(string home) => Path.Combine(home, "cluster.json");

    public static ClusterFile Read(string home) =>
        JsonSerializer.Deserialize<ClusterFile>(File.ReadAllText(PathIn(home)), JsonSerializerOptions.Web)!;

    /// <summary>The agent serves <see cref="HttpPort"/>, and the application serves <see cref="AppPort"/>.</summary>
    public sealed record Node(string Name, string Host, int Port, int HttpPort, int PbmPort, int AppPort)
    {
        /// <summary>Null in a cluster of 0.1.1930.</summary>
        public IReadOnlyDictionary<string, int>? NamedPorts { get; init; }
    }
}
