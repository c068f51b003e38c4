using ActorDist.Cluster.Tracing;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The playground after some moves. <c>History</c> describes each move.</summary>
internal sealed record PlaygroundBody(
    string Summary, IReadOnlyList<PlaygroundNodeBody> Nodes, IReadOnlyList<InFlightBody> InFlight, IReadOnlyList<string> History, IReadOnlyList<TraceRow> Rows);

/// <summary>A node of the playground, and the moves that it allows.</summary>
internal sealed record PlaygroundNodeBody(string Name, bool IsUp, string Disk, string Memory, IReadOnlyList<string> Moves);

/// <summary>A message that waits to be delivered, dropped or duplicated.</summary>
internal sealed record InFlightBody(int Id, string From, string To, string Text);
