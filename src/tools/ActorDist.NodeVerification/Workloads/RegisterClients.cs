using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Registers through any node: reads, writes, conditional writes, compare-and-swap, appends and deletions are linearizable.</summary>
internal class RegisterClients(WorkloadPlace place, int? clients = null) : ISoakWorkload
{
    private const string Judged = "versioned-register";
    private const int Registers = 6;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);
    private static readonly RegisterCodec Codec = new();
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client.Within(Patience))];
    private readonly Dictionary<int, RegisterReply>[] _seen = [.. Enumerable.Range(0, clients ?? place.Nodes.Count).Select(_ => new Dictionary<int, RegisterReply>())];
    private readonly int[] _written = new int[clients ?? place.Nodes.Count];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(clients ?? place.Nodes.Count);

    /// <inheritdoc/>
    public virtual IReadOnlyList<string> Kinds { get; } = ["get", "put", "cas", "append", "delete"];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = [Judged];

    /// <inheritdoc/>
    public virtual Task RunAsync(CancellationToken stop) => place.EachAsync(History.Clients, Think, StepAsync, stop);

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge() => [StoreChecking.Judge(Judged, History.Events()) with { Property = Judged }];

    /// <summary>A backup is a linearizable read of every register. Only the versions may differ after a restore.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var get = RegisterCommand.Get();
        foreach (var name in History.Operations.Select(each => each.Key!).Distinct(StringComparer.Ordinal))
        {
            if (await _apis[0].RegisterAsync(name, get, CancellationToken.None) is not (OperationOutcome.Ok, var reply))
                throw new HttpRequestException($"the register {name} could not be read");
            var read = new ClientOperation(History.NewProcess(), "get", name, Codec.WriteInput(get).Value, point.Began)
            {
                Return = point.Ended,
                Outcome = OperationOutcome.Ok,
                Output = Codec.WriteOutput(get, reply with { Version = null }).Value,
            };
            History.Add([read]);
        }

        return this.Violation(place.Checks);
    }

    protected WorkloadPlace Place => place;

    protected virtual bool HasConditionalDelete => true;

    /// <summary>Sends a command once, without an idempotency key.</summary>
    protected virtual Task<(OperationOutcome Outcome, RegisterReply Reply)> SendAsync(ClientRandom random, string name, RegisterCommand command) =>
        AnyNode(random).RegisterAsync(name, command, CancellationToken.None);

    protected NodeClient AnyNode(ClientRandom random) => random.NextOf(_apis);

    private async Task StepAsync(int client, ClientRandom random)
    {
        var register = random.Next(Math.Max(Registers, History.Clients / 3));
        var (name, seen) = ($"{place.Prefix}-{register}", _seen[client]);
        var command = RegisterWorkload.Next(random, seen.GetValueOrDefault(register), $"{client}.{_written[client]++}");
        if (command.Function == RegisterFunction.Delete && HasConditionalDelete && seen.GetValueOrDefault(register).Version > 0 && random.Next(2) == 0)
            command = RegisterCommand.Delete(seen[register].Version);
        var (function, value) = Codec.WriteInput(command);
        if (!Kinds.Contains(function, StringComparer.Ordinal))
            return;
        await History.DoAsync(client, function, name, value, async () =>
        {
            var (outcome, reply) = await SendAsync(random, name, command);
            if (outcome != OperationOutcome.Ok)
                return (outcome, null);
            seen[register] = reply;
            return (outcome, Codec.WriteOutput(command, reply).Value);
        });
    }
}
