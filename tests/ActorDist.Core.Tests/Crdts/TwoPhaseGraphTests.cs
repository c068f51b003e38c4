using ActorDist.Core.Crdts.Graphs;
using Xunit;

namespace ActorDist.Core.Tests.Crdts;

/// <summary>The rules for removing a vertex from a two-phase (2P2P) graph.</summary>
public sealed class TwoPhaseGraphTests
{
    private static readonly TwoPhaseGraph Ends = TwoPhaseGraph.AddVertex("u").Merge(TwoPhaseGraph.AddVertex("v"));

    [Theory]
    [InlineData("u")]
    [InlineData("v")]
    public void A_vertex_cannot_be_removed_while_it_has_an_edge(string vertex)
    {
        var graph = Ends.Merge(Ends.AddEdge("u", "v")!);
        Assert.Null(graph.RemoveVertex(vertex));

        graph = graph.Merge(graph.RemoveEdge("u", "v")!);
        graph = graph.Merge(graph.RemoveVertex(vertex)!);
        Assert.NotEqual(vertex, Assert.Single(graph.Vertices), StringComparer.Ordinal);
    }

    [Fact]
    public void RemoveVertex_ThatIsNotThere_IsRefused()
    {
        Assert.Null(Ends.RemoveVertex("w"));
        var removed = Ends.Merge(Ends.RemoveVertex("u")!);
        Assert.Null(removed.RemoveVertex("u"));
    }

    [Fact]
    public void A_removed_vertex_cannot_be_added_again()
    {
        var removed = Ends.Merge(Ends.RemoveVertex("u")!);
        Assert.Equal("v", Assert.Single(removed.Merge(TwoPhaseGraph.AddVertex("u")).Vertices));
    }

    [Fact]
    public void RemoveVertex_WinsOverAnEdgeAddedConcurrently()
    {
        var edge = Ends.AddEdge("u", "v")!;
        var removal = Ends.RemoveVertex("u")!;
        foreach (var graph in new[] { Ends.Merge(edge).Merge(removal), Ends.Merge(removal).Merge(edge) })
        {
            Assert.Equal("v", Assert.Single(graph.Vertices));
            Assert.Empty(graph.Edges);
            // The hidden edge does not prevent the removal of its other vertex.
            Assert.Empty(graph.Merge(graph.RemoveVertex("v")!).Vertices);
        }
    }
}
