using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Testbed.Processes;
using Akka.Util;

namespace ActorDist.Bench.Failover;

/// <summary>Repeatedly kills nodes for each case and times every stage of the failover.</summary>
internal sealed class FailoverRun(FailoverOptions options, BenchTimeline timeline)
{
    /// <summary>The number of requests that populate the shards. The probability that any of 50 shards gets none is below 2 %.</summary>
    private const int Requests = 400;

    private const int Shards = 50;

    private static readonly TimeSpan TakeoverTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan RestoreTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PausedBefore = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PausedAfter = TimeSpan.FromSeconds(2.5);

    /// <summary>Short, so that a probe lost with the dead node does not inflate the measured failover time.</summary>
    private static readonly TimeSpan AskTimeout = TimeSpan.FromMilliseconds(300);

    public async Task<IReadOnlyList<FailoverKill>> RunAsync(CancellationToken cancellation)
    {
        using var busy = new BusyLoops(options.Busy);
        List<FailoverKill> kills = [];
        foreach (var system in options.Systems)
            kills.AddRange(await timeline.ShowAsync(system.Name, progress => RunAsync(system, progress, cancellation)));
        return kills;
    }

    private async Task<List<FailoverKill>> RunAsync(FailoverSystem system, IProgress<string> progress, CancellationToken cancellation)
    {
        var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-takeover-").FullName);
        var control = new ClusterControl(home);
        List<FailoverKill> kills = [];
        var keepsLogs = false;
        try
        {
            await control.StartAllAsync(
                ClusterSpec.Of(options.Nodes, options.Profile, freePorts: true, [$"actordist.requests.shards={Shards}", .. system.Settings]).WithTls(),
                progress,
                cancellation);
            var requests = Workload.Of(1, Requests);
            await new RequestFlow([.. home.Nodes.Select(node => node.Client)], Stopwatch.StartNew())
                .SendAsync(requests.ToAsyncEnumerable(), cancellation);
            string[] ids = [.. requests.Select(request => request.RequestId)];
            foreach (var what in options.Cases)
            {
                for (var i = 1; i <= options.Kills; i++)
                {
                    progress.Report($"{what.Name}, kill {i} of {options.Kills}");
                    await RestoreAsync(home, control, progress, cancellation);
                    var kill = await KillAsync(system, what, home, control, ids, cancellation);
                    timeline.Say($"{system.Name} {what.Name} {i}: evidence {Seconds(kill.Evidence)}, downed {Seconds(kill.Downed)}, removed "
                        + $"{Seconds(kill.RemovedFirst)} to {Seconds(kill.RemovedAll)}, answered {Seconds(kill.Answered)} s"
                        + (kill.FalseDownings > 0 ? $" (!) {kill.FalseDownings} live members were downed" : ""));
                    kills.Add(kill);
                }
            }

            return kills;
        }
        catch (ClusterException)
        {
            keepsLogs = true;
            throw;
        }
        finally
        {
            await control.KillAllAsync();
            if (!keepsLogs)
                Directory.Delete(home.Folder, recursive: true);
        }
    }

    /// <summary>
    /// Restarts dead nodes and waits until all are Up and host shards. Killing a node without shards would measure nothing.
    /// </summary>
    public static async Task RestoreAsync(
        ClusterHome home, ClusterControl control, IProgress<string> progress, CancellationToken cancellation)
    {
        foreach (var node in home.Nodes.Where(node => node.State == NodeState.Ended))
            await control.StartAsync(node.Name, progress, cancellation);
        await ClusterControl.WaitUntilUpAsync(home.Nodes, progress, cancellation);
        var balanced = await Polling.UntilAsync(
            async token =>
            {
                try
                {
                    return ShardHomes.Of(await home.Nodes[0].Client.ShardsAsync(token)) is { } homes
                        && home.Nodes.All(node => homes.Values.Contains(node.Name, StringComparer.Ordinal));
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            RestoreTimeout,
            Interval,
            cancellation);
        if (!balanced)
            throw new ClusterException($"Not every node has shards after {RestoreTimeout.TotalSeconds:0} s.");
    }

    private async Task<FailoverKill> KillAsync(
        FailoverSystem system, FailoverCase what, ClusterHome home, ClusterControl control, string[] ids, CancellationToken cancellation)
    {
        var members = await home.Nodes[0].Client.MembersAsync(cancellation);
        var oldest = home.Node(members.OldestName!);
        NodeProcess[] plain = [.. home.Nodes.Where(node => node != oldest)];
        NodeProcess[] victims = what.WithOldest ? [oldest, .. plain.TakeLast(what.Victims - 1)] : [.. plain.TakeLast(what.Victims)];
        NodeProcess[] living = [.. home.Nodes.Except(victims)];
        var paused = what.HasPausedMember ? plain[0] : null;
        NodeProcess[] witnesses = [.. living.Where(node => node != paused)];

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var load = SteadyAsks.RunAsync(witnesses, ids, options.Rate, stop.Token);
        try
        {
            if (paused is not null)
            {
                await paused.PauseAsync(cancellation);
                await Task.Delay(PausedBefore, cancellation);
            }

            var (clock, stages) = (Stopwatch.StartNew(), new RecordedRemoval(witnesses, victims, DateTimeOffset.UtcNow));
            await Task.WhenAll(victims.Select(victim => victim.KillAsync(cancellation)));
            var probing = FailoverProbe.WaitAsync(
                ids.DistinctBy(ShardOf), [.. witnesses.Select(node => node.Client)], TakeoverTimeout, AskTimeout, cancellation);
            var beside = BesideAsync(what, victims[0], paused, control, probing, cancellation);
            var answered = await probing;
            var answeredAt = clock.Elapsed.TotalSeconds;
            await beside;
            await stages.ReadAsync(TakeoverTimeout, cancellation);
            return new FailoverKill(
                system.Name,
                what.Name,
                stages.Evidence,
                stages.Downed,
                stages.RemovedFirst,
                stages.RemovedAll,
                answered ? answeredAt : null,
                await FalseDowningsAsync(living, members, witnesses[0], cancellation));
        }
        finally
        {
            await stop.CancelAsync();
            await load;
        }
    }

    private static async Task BesideAsync(
        FailoverCase what, NodeProcess victim, NodeProcess? paused, ClusterControl control, Task takeover, CancellationToken cancellation)
    {
        if (what.RestartAfter is { } after)
        {
            await Task.Delay(after, cancellation);
            await control.StartAsync(victim.Name, new Progress<string>(), cancellation);
        }

        if (what.HasStranger)
        {
            using var stranger = new TcpListener(IPAddress.Parse(NodeSpec.Loopback), victim.Spec.Port);
            stranger.Start();
            await takeover;
        }

        if (paused is not null)
        {
            await Task.Delay(PausedAfter, cancellation);
            await paused.ResumeAsync(cancellation);
        }
    }

    /// <summary>Counts the live members that were removed, or downed on crash evidence.</summary>
    private static async Task<int> FalseDowningsAsync(
        IReadOnlyList<NodeProcess> living, MembersView before, NodeProcess witness, CancellationToken cancellation)
    {
        var (members, phi) = (await witness.Client.MembersAsync(cancellation), await witness.Client.PhiAsync(cancellation));
        return living.Count(node =>
        {
            var uid = before.Member(node.Name)!.NodeUid;
            return members.Members.All(member => !string.Equals(member.NodeUid, uid, StringComparison.Ordinal))
                || phi.Of(node.Name, uid) is { IsDecided: true };
        });
    }

    /// <summary>Matches Cluster.Sharding's HashCodeMessageExtractor.</summary>
    private static int ShardOf(string requestId) => Math.Abs(MurmurHash.StringHash(requestId)) % Shards;

    private static string Seconds(double? value) => value?.ToString("0.00") ?? Cells.Nothing;
}
