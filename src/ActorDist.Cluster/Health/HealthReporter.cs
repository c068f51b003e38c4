using ActorDist.Management;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Runs this node's checks for a <see cref="ClusterDoctor"/> on any node.</summary>
internal sealed class HealthReporter : ReceiveActor
{
    public const string Name = "health-reporter";

    public HealthReporter(TimeProvider clock, Func<Task<IReadOnlyList<HealthFinding>>> check)
    {
        Receive<Ask>(_ => Answer(Now()));

        long Now() => clock.GetUtcNow().ToUnixTimeMilliseconds();

        void Answer(long askedAt) => _ = check().PipeTo(
            Sender,
            Self,
            findings => new Report(ProductVersion.Current, askedAt, Now(), findings),
            e => new Report(
                ProductVersion.Current, askedAt, Now(), [new("nodes", HealthStatus.Warning, $"A check failed: {e.Message}", "Read its log.")]));
    }

    public static Props Props(TimeProvider clock, Func<Task<IReadOnlyList<HealthFinding>>> check) =>
        Akka.Actor.Props.Create(() => new HealthReporter(clock, check)).WithDeploy(Deploy.Local);

    public interface IMessage;

    public sealed record Ask : IMessage
    {
        public static Ask Instance { get; } = new();
    }

    /// <summary>The times are Unix milliseconds on the reporting node's clock.</summary>
    public sealed record Report(string Version, long AskedAt, long AnsweredAt, IReadOnlyList<HealthFinding> Findings) : IMessage;
}
