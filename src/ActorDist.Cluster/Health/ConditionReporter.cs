using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Tells a node that wants to stop whether it can count on this replica.</summary>
internal sealed class ConditionReporter : ReceiveActor
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "condition-reporter";

    public ConditionReporter(Func<Task<ReplicaCondition>> examine)
    {
        Receive<Ask>(_ => Answer());

        void Answer() => _ = examine().PipeTo(Sender, Self);
    }

    public static Props Props(Func<Task<ReplicaCondition>> examine) =>
        Akka.Actor.Props.Create(() => new ConditionReporter(examine)).WithDeploy(Deploy.Local);

    public sealed record Ask : HealthReporter.IMessage
    {
        public static Ask Instance { get; } = new();
    }
}
