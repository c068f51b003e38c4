namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>One way for a program to reach a cluster. It knows all addresses, and is never told about a fault.</summary>
/// <param name="Name">The heading of its column.</param>
/// <param name="Operations">The calls that it makes.</param>
internal sealed record Caller(string Name, params IReadOnlyList<Caller.Operation> Operations)
{
    public const string Client = Registers.SystemNames.Ours;
    public const string Balancer = "HTTP through HAProxy";
    public const string EtcdClient = Registers.SystemNames.Etcd;
    public const string EtcdResending = "etcd, resent every 250 ms";

    public const string ScalingRequest = "scaling request";
    public const string Put = "put";

    /// <summary>A kind of call.</summary>
    /// <param name="Name">Such as <see cref="Put"/>.</param>
    /// <param name="RunAsync">Makes one call, and returns once the cluster has acknowledged it.</param>
    public sealed record Operation(string Name, Func<CancellationToken, Task> RunAsync);
}
