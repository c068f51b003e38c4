using System.Collections.Immutable;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Latency;

/// <summary>
/// The replicas that <see cref="LatencyActor"/> has found slow. The choices of a proposer, a request's owner and a CRDT majority all read
/// this one result, and so does the header that steers clients. Thread-safe.
/// </summary>
internal sealed class SlowNodes : IExtension
{
    private volatile Snapshot _current = new([], [], [], IncludesSelf: false);
    private volatile bool _isWanted;

    public Snapshot Current
    {
        get => _current;
        set => _current = value;
    }

    public static SlowNodes Get(ActorSystem system) => system.WithExtension<SlowNodes, Provider>();

    /// <summary>Reports an operation. The replicas are compared only while there are some, so an idle cluster sends nothing.</summary>
    public void NoteOperation()
    {
        if (!_isWanted)
            _isWanted = true;
    }

    /// <summary>Whether there was an operation since the last call.</summary>
    public bool TakeWanted() => Interlocked.Exchange(ref _isWanted, value: false);

    /// <summary>The slow replicas by disk, by address and by name.</summary>
    public sealed record Snapshot(
        ImmutableHashSet<ReplicaId> Disks, ImmutableHashSet<Address> Addresses, ImmutableHashSet<string> Names, bool IncludesSelf);

    private sealed class Provider : ExtensionIdProvider<SlowNodes>
    {
        public override SlowNodes CreateExtension(ExtendedActorSystem system) => new();
    }
}
