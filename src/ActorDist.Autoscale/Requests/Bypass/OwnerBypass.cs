using Akka.Actor;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests.Bypass;

/// <summary>
/// Runs a request on this node if its owner is silent, slow or has a full disk. A stand-in is the same entity as on the owner, and the
/// group's ledger makes a second one harmless.
/// </summary>
/// <param name="system">The node's actor system.</param>
/// <param name="shards">Finds the silent owners.</param>
/// <param name="slowOwners">Finds the slow owners.</param>
/// <param name="entities">Creates the stand-ins.</param>
internal sealed class OwnerBypass(ActorSystem system, SilentShards shards, SlowOwners slowOwners, RequestEntities entities) : IExtension
{
    /// <summary>Most requests are answered sooner, and so cause no probe.</summary>
    public static readonly TimeSpan PingAfter = TimeSpan.FromMilliseconds(200);

    /// <summary>A lookup is a quorum read, so it is used only for the few requests that wait this much longer.</summary>
    public static readonly TimeSpan LookUpEvery = TimeSpan.FromMilliseconds(500);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);

    public SilentShards Shards => shards;

    public bool CanWrite => !entities.IsDiskFull;

    /// <summary>Drops every message. Asking it creates a sender that can await the answers to later copies.</summary>
    public IActorRef Nobody => system.IgnoreRef;

    /// <summary>The shard coordinator ignores a node's region until the node is Up.</summary>
    private bool ReachesNoOwner => _cluster.State.Members.IsEmpty
        || _cluster.SelfMember.Status is Akka.Cluster.MemberStatus.Joining or Akka.Cluster.MemberStatus.WeaklyUp;

    /// <summary>The node's instance, which HTTP and pbm share. Null if requests wait for their owners.</summary>
    public static OwnerBypass? Of(ActorSystem system) => system.TryGetExtension<OwnerBypass>(out var bypass) ? bypass : null;

    public void Register() => system.RegisterExtension(new Provider(this));

    /// <summary>Whether the request's owner is out of reach, silent or may be slow.</summary>
    public bool AvoidsOwner(string requestId) => ReachesNoOwner || shards.IsSilent(requestId) || slowOwners.MayBeSlow(requestId);

    /// <summary>Notes which node has answered a request, and how.</summary>
    public void Learn(Reply reply)
    {
        shards.Learn(reply);
        if (reply is { BypassedOwner: false, Owner.Length: > 0 })
            slowOwners.Learn(reply.RequestId, reply.Owner);
    }

    /// <summary>Returns the request's final outcome, or null if this node could not reach one in time.</summary>
    public async Task<Reply?> ExecuteAsync(Submit submit, TimeSpan timeout)
    {
        // A node that is shutting down cannot start actors.
        if (_cluster.IsTerminated)
            return null;

        var entity = system.ActorOf(entities.StandInPropsOf(submit.RequestId));
        try
        {
            var reply = await entity.Ask<Reply>(submit, timeout);
            return reply.IsFinal ? reply with { BypassedOwner = true } : null;
        }
        catch (AskTimeoutException)
        {
            return null;
        }
        finally
        {
            system.Stop(entity);
        }
    }

    private sealed class Provider(OwnerBypass bypass) : ExtensionIdProvider<OwnerBypass>
    {
        public override OwnerBypass CreateExtension(ExtendedActorSystem system) => bypass;
    }
}
