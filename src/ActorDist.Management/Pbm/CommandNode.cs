namespace ActorDist.Management.Pbm;

/// <summary>A node and its pbm endpoint. <c>pbm --all</c> connects to each.</summary>
/// <param name="Name">The node's name, for example <c>n1</c>.</param>
/// <param name="Address">Its Akka address.</param>
/// <param name="Pbm">Its pbm endpoint, for example <c>127.0.0.1:9110</c>.</param>
internal sealed record CommandNode(string Name, string Address, string Pbm);
