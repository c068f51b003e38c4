using System.Net;
using System.Net.Sockets;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Networking;

/// <summary>Every machine is called localhost, and no other name resolves.</summary>
internal static class DnsHooks
{
    private const string Dns = "System.Net.NameResolution";

    [Hook("System.Net.NameResolutionPal::GetHostName", Dns)]
    public static string HostName() => "localhost";

    [Hook("System.Net.NameResolutionPal::TryGetAddrInfo", Dns)]
    public static SocketError Resolve(
        string name, bool justAddresses, AddressFamily family, out string host, out string[] aliases, out IPAddress[] addresses, out int error)
    {
        if (name.Length > 0 && !string.Equals(name, HostName(), StringComparison.OrdinalIgnoreCase))
            Reject(name);
        (host, aliases, error) = (HostName(), [], 0);
        addresses = [family == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Loopback : IPAddress.Loopback];
        return SocketError.Success;
    }

    [Hook("System.Net.NameResolutionPal::TryGetNameInfo", Dns, Before = true)]
    public static void Reject(object name) => throw Simulator.Reject($"The DNS lookup of '{name}' is not simulated. Only localhost resolves.");
}
