using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Etcd;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>
/// Puts to etcd in two ways. The first is etcd's Go client with its defaults, which runs inside <c>etcd grpc-proxy</c>. The second is a
/// program that is tuned for this benchmark: it asks one member after another until one answers.
/// </summary>
internal sealed class EtcdCallers(string executable, string folder, IReadOnlyList<EtcdMember> members)
    : OwnedProcess(folder, "etcd-client"), IDisposable
{
    private const int Port = 23790;
    private const int Keys = 1000;

    /// <summary>The Go client has no timeout of its own. This is the default of etcdctl.</summary>
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ResendAfter = TimeSpan.FromMilliseconds(250);
    private static readonly byte[] Value = [1];

    private readonly EtcdRegisterEndpoint _proxy = new(new Uri($"http://{NodeSpec.Loopback}:{Port}"));
    private readonly LabCredentials.Files _credentials = LabCredentials.Write(folder, "etcd-client", NodeSpec.Loopback);

    public Task StartAsync(CancellationToken cancellation)
    {
        string[] arguments =
        [
            "grpc-proxy", "start",
            "--listen-addr", $"{NodeSpec.Loopback}:{Port}",
            "--endpoints", string.Join(',', members.Select(member => member.Address.GetLeftPart(UriPartial.Authority))),
            "--cacert", _credentials.Authority,
            "--data-dir", DataFolder,
        ];
        Launch(executable, arguments, [Port]);
        return FirstWrite.WaitAsync(Name, _proxy, ConsoleLog, cancellation);
    }

    public IReadOnlyList<Caller> StartingAt(int first) =>
    [
        new(Caller.EtcdClient, new Caller.Operation(Caller.Put, PutThroughClientAsync)),
        new(Caller.EtcdResending, new Caller.Operation(Caller.Put, stop => PutWithResendsAsync(first, stop))),
    ];

    public void Dispose() => _proxy.Dispose();

    private static string AnyKey() => $"value-{Random.Shared.Next(Keys)}";

    private static async Task<bool> TryPutAsync(IRegisterEndpoint endpoint, string key, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(AttemptTimeout);
        var reply = await endpoint.PutAsync(key, Value, limit.Token);
        return reply.Error is null;
    }

    private async Task PutThroughClientAsync(CancellationToken cancellation)
    {
        var key = AnyKey();
        while (!await TryPutAsync(_proxy, key, cancellation))
            await Task.Delay(RetryPause, cancellation);
    }

    /// <summary>A resend does not cancel the earlier attempts, and the first acknowledgement counts.</summary>
    private async Task PutWithResendsAsync(int first, CancellationToken cancellation)
    {
        var key = AnyKey();
        var acknowledged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        List<Task> attempts = [];
        for (var turn = first; !acknowledged.Task.IsCompleted; turn++)
        {
            cancellation.ThrowIfCancellationRequested();
            attempts.Add(AttemptAsync(members[turn % members.Count]));
            await Task.WhenAny(acknowledged.Task, Task.Delay(ResendAfter, others.Token));
        }

        await others.CancelAsync();
        await Task.WhenAll(attempts);

        async Task AttemptAsync(EtcdMember member)
        {
            if (await TryPutAsync(member.Endpoint, key, others.Token))
                acknowledged.TrySetResult();
        }
    }
}
