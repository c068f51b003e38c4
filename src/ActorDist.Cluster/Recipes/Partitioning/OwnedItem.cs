namespace ActorDist.Cluster.Recipes.Partitioning;

/// <summary>An item that this member may work on.</summary>
/// <param name="Name">The item.</param>
/// <param name="Epoch">The item's fencing token. Send it with every write, so that the resource can reject lower ones.</param>
/// <param name="Stop">Cancelled when the item moves or the session is lost. Finish current work and start no more.</param>
public sealed record OwnedItem(string Name, long Epoch, CancellationToken Stop);
