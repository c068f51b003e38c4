using System.Net;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Core.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Finds the address at which a refused connection proves that a member crashed. A live member's other addresses refuse connections too:
/// the wrong IP family, a stale DNS record, or a port that NAT does not forward.
/// </summary>
internal static class HelloLocator
{
    /// <summary>The announced address if the member is on this machine's loopback, where neither DNS nor NAT applies.</summary>
    public static IPEndPoint? OnLoopback(MemberKey member, string announced)
    {
        if (!IPEndPoint.TryParse(announced, out var hello) || !IPAddress.IsLoopback(hello.Address))
            return null;
        return hello.Address.Equals(Host(member, 0)?.Ip) ? hello : null;
    }

    /// <summary>Tries the announced address and every current address of the member's host.</summary>
    /// <returns>An address at which this exact process answered, or null.</returns>
    public static async Task<IPEndPoint?> FindAsync(MemberKey member, string announced, CancellationToken cancellation)
    {
        if (HostAddress.Parse(announced) is not { } hello)
            return null;
        foreach (var host in new[] { hello, Host(member, hello.Port) ?? hello }.Distinct())
        {
            foreach (var candidate in await host.ResolveAsync(cancellation))
            {
                if (await PeerHello.IdentifyAsync(candidate, cancellation) == member)
                    return candidate;
            }
        }

        return null;
    }

    private static HostAddress? Host(MemberKey member, int port) => HostAddress.ParseHost(Address.Parse(member.Address).Host, port);
}
