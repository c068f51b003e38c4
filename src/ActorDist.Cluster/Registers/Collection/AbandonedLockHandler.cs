using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>Ends a transaction whose coordinator left a lock behind. It is registered only if the node has transactions.</summary>
internal delegate Task AbandonedLockHandler(TransactionLock abandoned);
