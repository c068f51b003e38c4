namespace ActorDist.SystemTests.LongRunning;

/// <summary>One figure of a node, and by how much the last week may exceed the second.</summary>
internal sealed record Usage(string Name, double Value, double Tolerance = 0);
