using Akka.Actor;

namespace ActorDist.Cluster.Membership.Acceleration;

/// <summary>Signals member removals to callers that await an entity's reply, so that they can resend lost requests immediately.</summary>
internal sealed class Removals : IExtension
{
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// Completes at the next resend signal. There are a few after each removal, and none with <c>actordist.takeover.hurry = off</c>.
    /// </summary>
    public Task Next => Volatile.Read(ref _next).Task;

    /// <summary>Returns the actor system's instance.</summary>
    public static Removals Get(ActorSystem system) => system.WithExtension<Removals, Provider>();

    internal void Announce() => Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    /// <summary>Creates the extension.</summary>
    public sealed class Provider : ExtensionIdProvider<Removals>
    {
        /// <inheritdoc />
        public override Removals CreateExtension(ExtendedActorSystem system) => new();
    }
}
