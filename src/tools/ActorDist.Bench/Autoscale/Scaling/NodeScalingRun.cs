using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>Sends <c>PUT /v1/requests/ID</c> to any node, or to the shard's owner. Requests name their groups.</summary>
internal sealed class NodeScalingRun(NodeSystem nodes, ScalingLoad load, IProgress<string> progress)
    : ScalingRun(nodes.Name, nodes.Members, load, progress), IDisposable
{
    private const int GroupsPerTenant = 1000;
    private const int MaxServers = 1000;

    private readonly NodeConnection[] _connections = [.. nodes.Members.Select(member => new NodeConnection(member.Address))];
    private readonly IReadOnlyList<ISystemMember> _members = nodes.Members;
    private readonly Uri _http = nodes.HttpOf(nodes.Members[0]);
    private readonly GroupHandle[] _groups = new GroupHandle[load.Groups + 1];
    private readonly ClusterClient _routing = new(LabCredentials.Secure(new ClientOptions([.. nodes.Members.Select(nodes.HttpOf)])));

    public void Dispose()
    {
        _routing.Dispose();
        Array.ForEach(_connections, connection => connection.Dispose());
    }

    protected override async ValueTask CreateAsync(int group, CancellationToken cancellation) =>
        _groups[group] = await ClientOf(group).CreateAsync($"group-{group}", MaxServers, [], $"create-{group}", cancellation);

    protected override Task<EndpointReply> ScaleAsync(int client, string id, int group, int change, CancellationToken cancellation)
    {
        var name = $"{_groups[group].Tenant}/{_groups[group].Name}";
        if (SendsToOwners)
            return ReplyOfAsync(_routing.Groups.SubmitAsync(id, name, change, cancellation));
        var node = _connections[client % _connections.Length];
        return node.ChangeAsync(ScalingGroups.Submission(id, name, change), seen: null, cancellation);
    }

    protected override async Task<int> SizeAsync(int group, CancellationToken cancellation) =>
        (await ClientOf(group).StateAsync(_groups[group], cancellation)).DesiredCapacity;

    protected override Task<double?> OperationsAsync(CancellationToken cancellation) =>
        RegisterOperations.CountAsync(_members, cancellation);

    private static async Task<EndpointReply> ReplyOfAsync(Task submitted)
    {
        try
        {
            await submitted;
            return EndpointReply.Done;
        }
        catch (Exception e) when (e is NotDoneException or RefusedException)
        {
            return e is NotDoneException { MayBeDone: true } ? EndpointReply.Unknown(e.Message) : EndpointReply.Failed(e.Message);
        }
    }

    private GroupClient ClientOf(int group) => new(_http, $"bench-{group % (((_groups.Length - 1) / GroupsPerTenant) + 1)}");
}
