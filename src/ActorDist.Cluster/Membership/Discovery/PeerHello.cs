using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>Gets a node's Akka address from its hello port, because discovery returns only IP addresses.</summary>
internal static class PeerHello
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Returns the Akka address of the node at a hello port, or null if none answers.</summary>
    public static async Task<Address?> AskAsync(IPEndPoint endPoint, CancellationToken cancellation)
    {
        if (await IdentifyAsync(endPoint, cancellation) is not { } node)
            return null;
        return ActorPath.TryParseAddress(node.Address, out var address) ? address : null;
    }

    /// <summary>The process that answers at a hello port, or null.</summary>
    public static async Task<MemberKey?> IdentifyAsync(IPEndPoint endPoint, CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(Patience);
        var buffer = new byte[HelloText.MaxBytes];
        var length = 0;
        try
        {
            using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(endPoint, bound.Token);
            for (int read; length < buffer.Length && (read = await socket.ReceiveAsync(buffer.AsMemory(length), bound.Token)) > 0;)
                length += read;
        }
        catch (Exception e) when (e is SocketException || (e is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return null;
        }

        return HelloText.Decode(buffer.AsSpan(0, length));
    }
}
