using ActorDist.Core.Clocks;
using Akka.Cluster;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>The node-specific inputs of a CRDT update.</summary>
/// <param name="Node">This node's current incarnation.</param>
/// <param name="Clock">Returns the node's wall-clock time, for last-write-wins types. It can go back.</param>
/// <param name="Find">Returns the unique address of a named member, or null.</param>
/// <param name="MaxBytes">The maximum state size in bytes.</param>
internal sealed record ChangeContext(UniqueAddress Node, Func<HybridTimestamp> Clock, Func<string, UniqueAddress?> Find, int MaxBytes);
