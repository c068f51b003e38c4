using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;

namespace ActorDist.Management.AkkaBindings;

/// <summary>Asks seed nodes whether they are in a cluster. It uses only Akka's own messages, so a seed needs no package.</summary>
internal sealed class SeedProbe(ActorSystem system)
{
    /// <summary>Akka starts this actor when a node has joined, and stops it when the node has left.</summary>
    private const string MemberPath = "/system/cluster/core/daemon/heartbeatSender";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>The seeds that listened in the last round, and whether this node has since refused them as quarantined.</summary>
    private readonly ConcurrentDictionary<Address, bool> _listening = new();

    /// <summary>
    /// Notes that a process that this cluster has downed still accepts connections. No message can reach it, so the two sides of a healed
    /// partition have only this evidence of each other.
    /// </summary>
    public void Refused(Address peer) => _listening.TryUpdate(peer, newValue: true, comparisonValue: false);

    /// <summary>The seeds that are not members, and are in a cluster or still run after they were downed.</summary>
    public async Task<Address[]> FindOutsidersAsync(IReadOnlyList<Address> seeds, IReadOnlySet<Address> members)
    {
        foreach (var seed in seeds.Where(members.Contains))
            _listening.TryRemove(seed, out _);
        var others = seeds.Where(seed => !members.Contains(seed)).Distinct().ToList();
        var answers = await Task.WhenAll(others.Select(seed => IsOutsiderAsync(seed, members)));
        return [.. others.Where((_, index) => answers[index])];
    }

    private static async Task<IPEndPoint?> FindListenerAsync(Address seed)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(seed.Host ?? "", seed.Port ?? 0, timeout.Token);
            return (IPEndPoint?)client.Client.RemoteEndPoint;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ArgumentException)
        {
            return null;
        }
    }

    private static bool IsAt(Address member, IPEndPoint listener) => member.Port == listener.Port
        && IPAddress.TryParse(member.Host, out var host) && host.MapToIPv6().Equals(listener.Address.MapToIPv6());

    private async Task<bool> IsOutsiderAsync(Address seed, IReadOnlySet<Address> members)
    {
        // After a failed message, Akka logs a warning and ignores the address for a while. That could keep a restarted seed from finding
        // this cluster. So a seed gets a message only if it has been listening since the last round, and is not a member's other name.
        if (await FindListenerAsync(seed) is not { } listener || members.Any(member => IsAt(member, listener)))
        {
            _listening.TryRemove(seed, out _);
            return false;
        }

        if (_listening.TryAdd(seed, value: false))
            return false;
        _listening[seed] = false;
        return await HasJoinedAsync(seed) || _listening[seed];
    }

    private async Task<bool> HasJoinedAsync(Address seed)
    {
        try
        {
            var identity = await system.ActorSelection($"{seed}{MemberPath}").Ask<ActorIdentity>(new Identify(MemberPath), Timeout);
            return identity.Subject is not null;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }
}
