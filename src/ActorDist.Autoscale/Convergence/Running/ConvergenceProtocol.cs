namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>The messages to the entity that owns a group.</summary>
internal static class ConvergenceProtocol
{
    /// <summary>Marks the remote messages that <see cref="ConvergenceSerializer"/> handles.</summary>
    public interface IConvergenceMessage;

    /// <summary>Asks a group's owner to run a convergence round. The message is idempotent and has no reply.</summary>
    /// <param name="Group">The group, <c>TENANT/GROUP</c>.</param>
    public sealed record Wake(string Group) : IConvergenceMessage;

    /// <summary>Tells an owner to finish its in-flight calls and stop. Sent on shard handoff and idle passivation.</summary>
    public sealed record Drain : IConvergenceMessage
    {
        private Drain()
        {
        }

        /// <summary>The singleton instance.</summary>
        public static Drain Instance { get; } = new();
    }
}
