using System.Diagnostics;
using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>Sequential clients that use a few registers through random nodes and record a history.</summary>
/// <param name="nodes">The nodes to call.</param>
/// <param name="clients">The number of clients.</param>
/// <param name="prefix">A register name prefix unique to this workload.</param>
/// <param name="seed">The random seed.</param>
internal sealed class RegisterWorkload(IReadOnlyList<Uri> nodes, int clients, string prefix, int seed)
{
    private const int Registers = 4;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(6);

    /// <summary>The pause between a client's operations. It yields enough operations to find a bug, and few enough to check.</summary>
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(30);

    private readonly HistoryRecorder<RegisterCommand, RegisterReply> _history = new(clients);
    private readonly NodeClient[] _apis = [.. nodes.Select(node => new NodeClient(node, Patience))];
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private long _done;

    /// <summary>Operations answered so far.</summary>
    public long Done => Interlocked.Read(ref _done);

    /// <summary>Runs the clients until stopped, then waits for operations in flight.</summary>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(Enumerable.Range(0, clients).Select(client => WorkAsync(client, stop)));

    /// <summary>Checks the history for linearizability.</summary>
    public LinearizabilityResult<RegisterCommand, RegisterReply> Judge()
    {
        List<Operation<RegisterCommand, RegisterReply>> operations = [];
        _history.CopyTo(operations);
        return new LinearizabilityJudge<RegisterState, RegisterCommand, RegisterReply>(new VersionedRegisterModel(VersionRule.ConsecutiveWhilePresent))
            .Judge(operations);
    }

    /// <summary>Lists all operations on a key in call order, including failed ones, for debugging a violation.</summary>
    public IEnumerable<string> Tell(string key)
    {
        List<Operation<RegisterCommand, RegisterReply>> operations = [];
        _history.CopyTo(operations);
        return operations.Where(each => string.Equals(each.Key, key, StringComparison.Ordinal)).OrderBy(each => each.Call).Select(each =>
            $"{each.Call} to {(each.Return == Operation<RegisterCommand, RegisterReply>.Never ? "-" : each.Return)} process {each.Process}: {each.Input} -> {each.Outcome} {each.Output}");
    }

    /// <summary>Picks a client's next command.</summary>
    /// <param name="random">The random source.</param>
    /// <param name="seen">The last answer that the client had from this register.</param>
    /// <param name="fresh">A unique value to write.</param>
    public static RegisterCommand Next(Random random, in RegisterReply seen, string fresh) => random.Next(10) switch
    {
        0 or 1 or 2 => RegisterCommand.Put(fresh),
        3 => RegisterCommand.Put(fresh, seen.Version ?? 0),
        4 => RegisterCommand.CompareAndSwap(seen.Value ?? "", fresh),
        5 => RegisterCommand.Append("+"),
        6 => RegisterCommand.Delete(),
        _ => RegisterCommand.Get(),
    };

    private async Task WorkAsync(int client, CancellationToken stop)
    {
        var random = new Random(HashCode.Combine(seed, client));
        var process = client;
        Dictionary<int, RegisterReply> seen = [];
        for (var i = 0; !stop.IsCancellationRequested; i++)
        {
            var register = random.Next(Registers);
            var command = Next(random, seen.GetValueOrDefault(register), string.Create(CultureInfo.InvariantCulture, $"{client}.{i}"));
            var name = string.Create(CultureInfo.InvariantCulture, $"{prefix}-{register}");
            var operation = _history.Invoke(process, name, command, _clock.ElapsedTicks);
            var (outcome, reply) = await _apis[random.Next(_apis.Length)].RegisterAsync(name, command, CancellationToken.None);
            switch (outcome)
            {
                case OperationOutcome.Ok:
                    _history.Ok(operation, reply, _clock.ElapsedTicks);
                    seen[register] = reply;
                    Interlocked.Increment(ref _done);
                    break;
                case OperationOutcome.Failed:
                    _history.Fail(operation, _clock.ElapsedTicks);
                    break;
                default:
                    process = _history.Unknown(operation, _clock.ElapsedTicks);
                    break;
            }

            await Task.Delay(Think, CancellationToken.None);
        }
    }
}
