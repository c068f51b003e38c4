using System.Text;
using ActorDist.Client;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>The register workload through <see cref="ClusterClient"/>, with its own idempotency keys, retries and failover.</summary>
internal sealed class LibraryRegisterClients(WorkloadPlace place) : RegisterClients(place)
{
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);

    private List<ClusterClient> _clients = [];

    public override IReadOnlyList<string> Kinds { get; } = ["get", "put", "delete"];

    protected override bool HasConditionalDelete => false;

    public override async Task RunAsync(CancellationToken stop)
    {
        // Each client tries another node first.
        Uri[] nodes = [.. Place.Nodes.Select(node => node.Spec.Http)];
        _clients =
        [
            .. nodes.Select((_, first) => new ClusterClient(LabCredentials.Secure(
                new ClientOptions([.. nodes[first..], .. nodes[..first]]) { Timeout = AttemptTimeout, Patience = Place.RetryFor }))),
        ];
        try
        {
            await base.RunAsync(stop);
        }
        finally
        {
            _clients.ForEach(client => client.Dispose());
        }
    }

    protected override async Task<(OperationOutcome Outcome, RegisterReply Reply)> SendAsync(ClientRandom random, string name, RegisterCommand command)
    {
        var client = random.NextOf(_clients);
        var registers = client.Registers;
        try
        {
            return (OperationOutcome.Ok, command switch
            {
                { Function: RegisterFunction.Get } => await registers.GetAsync(name) is { } value
                    ? new RegisterReply(RegisterStatus.Ok, value.Text, Version: value.Version)
                    : new RegisterReply(RegisterStatus.NotFound),
                { Function: RegisterFunction.Delete } => new RegisterReply(await registers.DeleteAsync(name) ? RegisterStatus.Ok : RegisterStatus.NotFound),
                { IfVersion: { } expected } => Written(await registers.ReplaceAsync(name, Encoding.UTF8.GetBytes(command.Value!), expected)),
                _ when random.Next(2) == 0 => Written(await PutInTransactionAsync(client, name, command.Value!)),
                _ => Written(await registers.PutAsync(name, command.Value!)),
            });
        }
        catch (NotDoneException e)
        {
            return (e.MayBeDone ? OperationOutcome.Unknown : OperationOutcome.Failed, default);
        }

        static RegisterReply Written(long? version) => new(version is null ? RegisterStatus.VersionMismatch : RegisterStatus.Ok, Version: version);
    }

    /// <summary>Such a transaction keeps its idempotency record in its first register, beside those of the plain writes.</summary>
    private static async Task<long> PutInTransactionAsync(ClusterClient client, string name, string value)
    {
        var transaction = new Transaction { Then = [Step.Put(name, value), Step.Put($"{name}-copy", value)] };
        var answer = await client.Transactions.RunAsync(transaction);
        return answer.Steps[0].Version;
    }
}
