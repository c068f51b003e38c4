using Akka.Event;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorDist.Cluster.Remoting;

/// <summary>A connection whose events pass through another listener before they reach Akka.Remote.</summary>
internal sealed class ObservedConnection : AssociationHandle
{
    private readonly AssociationHandle _inner;

    public ObservedConnection(AssociationHandle inner, Func<IHandleEventListener, IHandleEventListener> observe)
        : base(inner.LocalAddress, inner.RemoteAddress)
    {
        _inner = inner;
        _ = ForwardAsync();

        async Task ForwardAsync() => inner.ReadHandlerSource.TrySetResult(observe(await ReadHandlerSource.Task));
    }

    public override bool Write(ByteString payload) => _inner.Write(payload);

    [Obsolete("Use the overload that takes a reason.")]
    public override void Disassociate() => _inner.Disassociate("closed by Akka.Remote", NoLogger.Instance);
}
