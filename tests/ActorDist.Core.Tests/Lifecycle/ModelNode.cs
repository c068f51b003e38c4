using ActorDist.Core.Consensus;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;

namespace ActorDist.Core.Tests.Lifecycle;

/// <summary>A replica in a <see cref="LifecycleWorld"/>.</summary>
internal sealed class ModelNode(int number)
{
    public string Name { get; } = $"n{number}";

    public int Number => number;

    public Member Replica => new(new ReplicaId(0, (ulong)number), Name);

    public NodeAddress Address => new(Name);

    public MemberKey Key => new(Name, Uid);

    public long Uid { get; set; }

    /// <summary>Null while the process does not run.</summary>
    public NodeLifecycle? Lifecycle { get; set; }

    /// <summary>The members of its Akka cluster. All of them share the list.</summary>
    public List<ModelNode>? Cluster { get; set; }

    public AkkaStatus Status { get; set; }

    public long StatusSince { get; set; }

    public long? LosingSince { get; set; }

    /// <summary>Akka keeps trying these addresses until the join is abandoned.</summary>
    public IReadOnlyList<NodeAddress> JoinsThrough { get; set; } = [];
}
