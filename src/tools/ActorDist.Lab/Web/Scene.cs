using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Web;

/// <summary>The cluster that the dashboard shows. Disposing it cancels the requests still proxied to it.</summary>
internal sealed class Scene : IDisposable
{
    private readonly CancellationTokenSource _over = new();

    public Scene(ClusterHome home, int number) => (Home, Number, Over) = (home, number, _over.Token);

    /// <summary>The cluster.</summary>
    public ClusterHome Home { get; set; }

    /// <summary>A node that is known to be up, or null.</summary>
    public string? Preferred { get; set; }

    /// <summary>The running nodes: the preferred one first, and those that are no cluster members last.</summary>
    public IReadOnlyList<NodeProcess> Running =>
        [.. Home.Running.OrderBy(node => !node.IsMember).ThenBy(node => !string.Equals(node.Name, Preferred, StringComparison.Ordinal))];

    /// <summary>Lets the dashboard detect a switch to another cluster.</summary>
    public int Number { get; }

    /// <summary>Each node's latest overview, by node name.</summary>
    public ConcurrentDictionary<string, JsonObject> Said { get; } = new(StringComparer.Ordinal);

    /// <summary>Cancelled when another scene replaces this one.</summary>
    public CancellationToken Over { get; }

    /// <inheritdoc/>
    public void Dispose()
    {
        _over.Cancel();
        _over.Dispose();
    }
}
