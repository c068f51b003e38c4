using Akka.Actor.Setup;
using Akka.Hosting;

namespace ActorDist.Coordination;

/// <summary>A lease on the locks that <c>AddActorDist</c> runs in this application.</summary>
public sealed class EmbeddedLeaseOption : LeaseOption
{
    /// <inheritdoc/>
    public override string ConfigPath => "akka.coordination.lease.actordist-embedded";

    /// <inheritdoc/>
    public override Type Class => typeof(EmbeddedLease);

    /// <inheritdoc/>
    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        base.Apply(builder, setup);
        builder.WithActors((system, _) => EmbeddedLockNode.RecipesOf(system));
    }
}
