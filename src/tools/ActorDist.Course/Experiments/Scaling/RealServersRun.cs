using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Scaling;

/// <summary>One run of <see cref="RealServers"/>. Each step returns a violation, or null.</summary>
internal sealed class RealServersRun(ExperimentCluster cluster, WebTraffic traffic, CancellationToken cancellation)
{
    private const string Tenant = "shop";
    private const int Initial = 2;
    private const int Grown = 5;
    private const int Shrunk = 3;
    private const int DownloadSeconds = 15;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private static readonly object Launch = new
    {
        server = new { flavorRef = "small", imageRef = "base" },
        loadBalancers = new[] { new { loadBalancerId = LoadBalancerHost.DefaultId, port = 80 } },
        draining_timeout = 300,
    };

    private readonly HashSet<int> _everRunning = [];
    private HashSet<int> _running = [];
    private GroupHandle _group = null!;

    private IEnumerable<NodeProcess> Living => cluster.Nodes.Where(node => node.State == NodeState.Running);

    private GroupClient Groups => new(Living.FirstOrDefault()?.Spec.Http ?? throw new ClusterException("All nodes have ended."), Tenant);

    public async Task<Finding> RunAsync()
    {
        string? violation = null, gap = null;
        try
        {
            violation = await StartAsync() ?? await GrowAsync() ?? await ShrinkAsync();
        }
        catch (Exception e) when (e is ClusterException or HttpRequestException)
        {
            // An unfinished run may still have seen a violation.
            gap = e.Message;
        }

        await traffic.StopAsync();
        var (answered, failed) = (traffic.Answers.Values.Sum(), traffic.Failures.Count);
        (string, long)[] counts =
        [
            ("web requests answered", answered), ("web requests failed", failed),
            ("server processes started", _everRunning.Count), ("server processes left", _running.Count),
        ];
        violation ??= failed > 0 ? $"{failed} web requests failed. The first was {traffic.Failures.First()}"
            : _everRunning.Count > Grown ? $"{_everRunning.Count} processes were started for {Grown} servers"
            : null;
        return violation is not null ? Finding.Violated(violation, counts)
            : gap is not null ? Finding.Unknown(gap, counts)
            : Finding.Held(counts) with
            {
                Summary = $"The group ran {Initial}, {Grown} and then {Shrunk} processes, which answered all {answered} web requests.",
            };
    }

    private async Task<string?> StartAsync()
    {
        cluster.Run.Phase("start");
        _group = await Groups.CreateAsync("web", RealServerSpec.DefaultLimit, [], "web", Launch, cancellation);
        await ScaleAsync("start", Initial);
        return await ExpectProcessesAsync(Initial);
    }

    private async Task<string?> GrowAsync()
    {
        cluster.Run.Phase("grow");
        traffic.Start(cancellation);
        // The owner cannot attach the new servers, so it is certain to die with its work half done.
        await cluster.Cloud.Client.AddFaultAsync(new CloudFault("throttled", "attach", Delay: "1s"), cancellation);
        await ScaleAsync("grow", Grown - Initial);
        await UntilAsync(() => Task.FromResult(_running.Count > Initial), "a new server process runs");
        string[] owners = [];
        await UntilAsync(async () => (owners = await OwnersAsync()).Length == 1, "the group has an owner");
        cluster.Say("owner", $"{owners[0]} has started new servers, but has not attached them to the load balancer");
        await cluster.KillAsync(owners[0], cancellation);
        await cluster.Cloud.Client.ClearFaultsAsync(cancellation);
        await ScaleAsync("grow", Grown - Initial);
        return await ExpectProcessesAsync(Grown);
    }

    private async Task<string?> ShrinkAsync()
    {
        await UntilAsync(() => Task.FromResult(_running.SetEquals(traffic.Answers.Keys)), "every process has answered a web request");
        cluster.Run.Phase("shrink");
        var openUntil = DateTimeOffset.UtcNow.AddSeconds(DownloadSeconds);
        var idle = _running.ToHashSet();
        for (var tries = 0; idle.Count > 0; tries++)
        {
            if (tries == 100 || await traffic.DownloadAsync(DownloadSeconds, cancellation) is not { } pid)
                throw new ClusterException($"No download reached {idle.Count} of the servers.");
            idle.Remove(pid);
        }

        cluster.Say("downloads", $"every server is sending a response that takes {DownloadSeconds} s");
        await ScaleAsync("shrink", Shrunk - Grown);
        if (await ExpectProcessesAsync(Shrunk) is { } violation)
            return violation;

        // Require a margin in which a group that ignored the downloads would have deleted their servers.
        var early = openUntil.AddSeconds(-DownloadSeconds / 3.0);
        var ledger = await cluster.Cloud.Client.LedgerAsync(_group.Key, cancellation);
        if (ledger.Count(entry => entry.Action is "draining" && entry.At < early) < Grown - Shrunk)
            throw new ClusterException("The servers did not start to drain early in their downloads, so draining was not tested.");
        var before = _running.ToDictionary(pid => pid, pid => traffic.Answers.GetValueOrDefault(pid));
        await UntilAsync(
            () => Task.FromResult(before.All(each => traffic.Answers.GetValueOrDefault(each.Key) > each.Value)),
            "the remaining servers answer");
        return null;
    }

    /// <summary>Sends one request through every running node, as a client that retries would.</summary>
    private async Task ScaleAsync(string id, int change)
    {
        var request = new ScalingRequest($"{id}-{cluster.Seed}", _group.Key, change);
        foreach (var node in Living)
        {
            await UntilAsync(
                async () => (await node.Client.SubmitAsync(request, RequestTimeout, cancellation)).Outcome == SubmitOutcome.Executed,
                $"{node.Name} acknowledges {request.RequestId}");
        }

        cluster.Say("asked", $"{Names.Of(Living.Select(node => node.Name))} for {change:+0;-0} servers, with the ID {request.RequestId}");
    }

    private async Task<string?> ExpectProcessesAsync(int requested)
    {
        await UntilAsync(
            async () => await Groups.StateAsync(_group, cancellation) is var state && state.ActiveCapacity == state.DesiredCapacity
                && await Groups.IsConvergedAsync(_group, cancellation),
            "the group reports that it has converged");
        await ReadProcessesAsync();
        cluster.Say("processes", $"{_running.Count} are running: pids {string.Join(", ", _running.Order())}");
        return _running.Count == requested
            ? null
            : $"{requested} servers were requested, but the operating system shows {_running.Count} processes";
    }

    private async Task<string[]> OwnersAsync() =>
    [
        .. (await cluster.Nodes[0].Client.ConvergersAsync(cancellation)).Regions
            .Where(region => region.Shards.Any(shard => shard.Entities > 0)).Select(region => region.Name),
    ];

    /// <summary>Also samples the processes, to catch a surplus server that is deleted before the group converges.</summary>
    private async Task UntilAsync(Func<Task<bool>> condition, string what)
    {
        var problem = await Polling.UntilNoProblemAsync(
            async () =>
            {
                await ReadProcessesAsync();
                try
                {
                    return await condition() ? null : what;
                }
                catch (HttpRequestException e)
                {
                    return $"{what} ({e.Message})";
                }
            },
            ExperimentCluster.Patience,
            TimeSpan.FromMilliseconds(200),
            cancellation);
        if (problem is not null)
            throw new ClusterException($"Timed out after {ExperimentCluster.Patience.TotalSeconds:0} s waiting until {problem}.");
    }

    private async Task ReadProcessesAsync()
    {
        _running = await ChildProcesses.OfAsync(cluster.Cloud.Identity!.Value.Pid, cancellation);
        _everRunning.UnionWith(_running);
    }
}
