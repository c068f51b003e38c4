using System.Net;
using System.Net.Sockets;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Networking;

/// <summary>Resolves localhost and the names of the simulated machines.</summary>
internal static class DnsHooks
{
    private const string Dns = "System.Net.NameResolution";

    [Hook("System.Net.NameResolutionPal::GetHostName", Dns)]
    [Hook("System.Environment::get_MachineName")]
    public static string HostName() => Machine.Current.HostName;

    [Hook("System.Net.NameResolutionPal::TryGetAddrInfo", Dns)]
    public static SocketError Resolve(
        string name, bool justAddresses, AddressFamily family, out string host, out string[] aliases, out IPAddress[] addresses, out int error)
    {
        (host, aliases, error) = (name is "" ? HostName() : name, [], 0);
        addresses = string.Equals(host, "localhost", StringComparison.OrdinalIgnoreCase)
            ? [family == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Loopback : IPAddress.Loopback]
            : Network.Resolve(host);
        return addresses is [] ? throw Unknown(name) : SocketError.Success;
    }

    [Hook("System.Net.NameResolutionPal::TryGetNameInfo", Dns)]
    public static string NameOf(IPAddress address, out SocketError status, out int error)
    {
        (status, error) = (SocketError.Success, 0);
        return Network.MachineAt(address)?.Name ?? throw Unknown(address);
    }

    private static NotSupportedException Unknown(object name) => Simulator.Reject(
        $"The DNS lookup of '{name}' is not simulated. " + (Network.Machines is []
            ? "Only localhost resolves."
            : $"Use localhost, {string.Join(", ", Network.Machines.Select(each => each.Name))}, or add the name to a machine's Aliases."));
}
