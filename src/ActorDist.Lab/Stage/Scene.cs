using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Stage;

/// <summary>A cluster on the stage. When another one takes its place, whatever still reads from it is ended.</summary>
internal sealed class Scene : IDisposable
{
    private readonly CancellationTokenSource _over = new();

    /// <summary>Puts a cluster on the stage.</summary>
    /// <param name="home">The cluster.</param>
    /// <param name="number">Tells the page that it looks at another cluster.</param>
    public Scene(ClusterHome home, int number) => (Home, Number, Over) = (home, number, _over.Token);

    /// <summary>The cluster.</summary>
    public ClusterHome Home { get; set; }

    /// <summary>A node that is known to be up, or null.</summary>
    public string? Preferred { get; set; }

    /// <summary>The running nodes, with the preferred one first.</summary>
    public IReadOnlyList<NodeProcess> Running =>
        [.. Home.Running.OrderBy(node => !string.Equals(node.Name, Preferred, StringComparison.Ordinal))];

    /// <summary>Its number.</summary>
    public int Number { get; }

    /// <summary>What each node has said last of the cluster, by its name.</summary>
    public ConcurrentDictionary<string, JsonObject> Said { get; } = new(StringComparer.Ordinal);

    /// <summary>Cancelled when another one takes its place.</summary>
    public CancellationToken Over { get; }

    /// <inheritdoc/>
    public void Dispose()
    {
        _over.Cancel();
        _over.Dispose();
    }
}
