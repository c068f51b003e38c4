using Akka.Actor;

namespace ActorDist.Coordination.Shop;

/// <summary>A leased singleton that answers with its fencing token.</summary>
internal sealed class Billing : UntypedActor
{
    private readonly long _token = Context.GetFencingToken();

    protected override void OnReceive(object message) => Sender.Tell(_token);
}
