using System.Collections.Immutable;

namespace ActorDist.Core.Crdts.Graphs;

/// <summary>
/// A 2P2P directed graph, built from two-phase sets (Shapiro et al. 2011, specification 16). Removed items cannot be added again. An edge
/// requires both endpoints, so removing a vertex wins over concurrently adding an edge to it.
/// </summary>
public sealed class TwoPhaseGraph : ICrdt<TwoPhaseGraph>
{
    private TwoPhaseGraph(ImmutableSortedSet<GraphItem> added, ImmutableSortedSet<GraphItem> removed) => (Added, Removed) = (added, removed);

    /// <inheritdoc/>
    public static CrdtKind Kind => CrdtKind.TwoPhaseGraph;

    /// <inheritdoc/>
    public static TwoPhaseGraph Empty { get; } = new([], []);

    /// <summary>All vertices and edges that were ever added.</summary>
    public ImmutableSortedSet<GraphItem> Added { get; }

    /// <summary>All vertices and edges that were ever removed: the tombstones.</summary>
    public ImmutableSortedSet<GraphItem> Removed { get; }

    /// <summary>The sorted vertices.</summary>
    public IEnumerable<string> Vertices => Added.Where(item => item.To is null && Contains(item)).Select(item => item.From);

    /// <summary>The sorted edges.</summary>
    public IEnumerable<GraphItem> Edges => Added.Where(item => item.To is not null && Contains(item));

    /// <summary>Whether a vertex, or an edge and both its ends, are there.</summary>
    public bool Contains(GraphItem item) =>
        Added.Contains(item)
        && !Removed.Contains(item)
        && (item.To is null || (Contains(new GraphItem(item.From)) && Contains(new GraphItem(item.To))));

    /// <summary>Adds a vertex. Has no effect if the vertex was ever removed.</summary>
    /// <returns>The delta.</returns>
    public static TwoPhaseGraph AddVertex(string vertex) => new([new GraphItem(vertex)], []);

    /// <summary>Adds an edge.</summary>
    /// <returns>The delta, or null if an endpoint is absent.</returns>
    public TwoPhaseGraph? AddEdge(string from, string to) =>
        Contains(new GraphItem(from)) && Contains(new GraphItem(to)) ? new TwoPhaseGraph([new GraphItem(from, to)], []) : null;

    /// <summary>Removes a vertex permanently.</summary>
    /// <returns>The delta, or null if the vertex is absent or has edges.</returns>
    public TwoPhaseGraph? RemoveVertex(string vertex) =>
        Contains(new GraphItem(vertex)) && !Edges.Any(edge => edge.Touches(vertex)) ? new TwoPhaseGraph([], [new GraphItem(vertex)]) : null;

    /// <summary>Removes an edge permanently.</summary>
    /// <returns>The delta, or null if the edge is absent.</returns>
    public TwoPhaseGraph? RemoveEdge(string from, string to) =>
        Contains(new GraphItem(from, to)) ? new TwoPhaseGraph([], [new GraphItem(from, to)]) : null;

    /// <inheritdoc/>
    public TwoPhaseGraph Merge(TwoPhaseGraph other) => new(Added.Union(other.Added), Removed.Union(other.Removed));

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Values(Added);
        writer.Values(Removed);
    }

    /// <inheritdoc/>
    public static TwoPhaseGraph Read(ref CrdtReader reader) => new(reader.Values<GraphItem>("added"), reader.Values<GraphItem>("removed"));
}
