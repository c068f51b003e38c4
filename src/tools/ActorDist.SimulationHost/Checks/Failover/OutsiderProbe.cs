using ActorDist.Client;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Workloads;
using ActorDist.SimulationHost.Faults;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>
/// A replica that has served in a majority keeps answering the calls that need none, for as long as its process lives. It may pause for the
/// restart of its actor system.
/// </summary>
internal sealed class OutsiderProbe(SimulatedNode node, MajorityAnswersRule majority, RunRecorder run, NodeMonitor monitor)
{
    public const string Check = "stays-up";

    private const double IntervalSeconds = 4;
    private const double AnswerSeconds = 5;
    private const double RetrySeconds = 0.25;
    private const string Name = ProbeClient.Tenant;

    private static readonly Exemption[] Waivers = [Exemption.ReplicaChange, Exemption.SlowDisk, Exemption.FailedStorage];

    private int _servingProcess;
    private long _increments;

    private double Now => run.Now / 1e9;

    private ReplicaEngine? Engine => node.Services?.GetRequiredService<ReplicaEngine>();

    /// <summary>A node outside the replica set has no copy of its own to answer from.</summary>
    private bool IsRemoved => Engine?.Replica?.Configuration.IsInOld(node.Services!.GetRequiredService<EngineOptions>().Self) is false;

    private bool MustAnswer =>
        node is { IsTerminating: false, Machine: { IsRunning: true, IsPaused: false } } && node.Starts == _servingProcess && !IsRemoved;

    /// <summary>Runs until the simulation ends.</summary>
    public async Task RunAsync()
    {
        while (true)
        {
            await MachineFaults.SleepAsync(IntervalSeconds);
            var isInMajority = majority.MustAnswer(node.Name, Now);
            if (node.Starts != _servingProcess)
                _increments = 0;
            if (isInMajority && Engine?.Trusted is not null)
                _servingProcess = node.Starts;
            if (isInMajority || run.CurrentPhase is not ("faults" or "outage"))
                continue;

            await ExpectAsync(HttpMethod.Get, $"v1/registers/{Name}-{node.Name}?read=stale");
            await CountAsync();
            await ExpectAsync(HttpMethod.Put, $"v1/quorum/lww/{Name}?w=1&sloppy=on", "x");
        }
    }

    /// <summary>No other node writes this counter, and its increments must outlast a restart of the actor system.</summary>
    private async Task CountAsync()
    {
        var route = $"v1/crdts/pncounter/{Name}-{node.Name}";
        if (await ExpectAsync(HttpMethod.Post, $"{route}?w=local", new { Act = "inc" }) is not null)
            _increments++;
        if (await ExpectAsync(HttpMethod.Get, $"{route}?r=local") is not { } reply)
            return;

        var value = reply.IsDone ? reply.Json["value"]!.GetValue<long>() : 0;
        if (value < _increments && MustAnswer)
            monitor.Report(Check, node.Name, $"acknowledged {_increments} local increments, but its counter is {value}");
    }

    /// <summary>Returns the answer, or null if there was none.</summary>
    private async Task<Reply?> ExpectAsync(HttpMethod method, string route, object? body = null)
    {
        var began = run.Now;
        var deadline = Now + AnswerSeconds;
        while (MustAnswer)
        {
            var content = body is null ? null : NodeHttp.Json(body);
            var timeout = TimeSpan.FromSeconds(AnswerSeconds / 2);
            var reply = await NodeHttp.SendAsync(method, new Uri(node.Spec.Http, route), content, timeout, CancellationToken.None);
            if (reply.IsDone || (reply.Status == 404 && method == HttpMethod.Get))
            {
                monitor.Checks.Add(Check);
                return reply;
            }

            if (Now > deadline && MustAnswer)
            {
                if (!Array.Exists(Waivers, each => monitor.Faults.Waives(each, began, run.Now, node.Name)))
                    monitor.Report(Check, node.Name, $"did not answer {method} /{route} within {AnswerSeconds} s: {reply.Error}");
                return null;
            }

            await MachineFaults.SleepAsync(RetrySeconds);
        }

        return null;
    }
}
