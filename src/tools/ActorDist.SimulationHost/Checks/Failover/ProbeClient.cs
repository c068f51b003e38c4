using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.Failover;
using ActorDist.NodeVerification.Workloads;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Sends register writes and scaling requests through a node whenever the <see cref="MajorityAnswersRule"/> covers it.</summary>
internal sealed class ProbeClient(SimulatedNode node, MajorityAnswersRule rule, RunRecorder run, NodeMonitor monitor)
{
    /// <summary>The tenant of the probes' groups. No workload uses it.</summary>
    public const string Tenant = "failover-probe";

    private const double IntervalSeconds = 1;
    private const double RetrySeconds = 0.1;

    private double Now => run.Now / 1e9;

    /// <summary>Runs until the simulation ends.</summary>
    public async Task RunAsync()
    {
        var hasGroup = false;
        for (var number = 0; ; number++)
        {
            while (run.CurrentPhase is not ("faults" or "outage") || !rule.MustAnswer(node.Name, Now))
                await MachineFaults.SleepAsync(RetrySeconds);

            // An addition creates the group. Once it is empty again, a removal makes all writes of a request but no work in the cloud.
            var request = new { GroupId = $"{Tenant}/{node.Name}", Change = hasGroup ? -1 : 1 };
            var writing = ProbeAsync($"v1/registers/{Tenant}-{node.Name}", number, Exemption.SlowDisk);
            var scaling = ProbeAsync($"v1/requests/{Tenant}-{node.Name}-{number}", request, Exemption.SlowOwner);
            await Task.WhenAll(writing, scaling, MachineFaults.SleepAsync(IntervalSeconds));
            hasGroup |= await scaling;
        }
    }

    /// <summary>Returns whether the write succeeded.</summary>
    private async Task<bool> ProbeAsync(string route, object body, Exemption exemption)
    {
        var began = run.Now;
        var sentAt = Now;
        var failure = await PutAsync(route, body, sentAt + MajorityAnswersRule.AnswerSeconds);
        if (!rule.MustAnswer(node.Name, sentAt))
            return failure is null;

        var isWaived = failure is not null && monitor.Faults.Waives(exemption, began, run.Now);
        monitor.Checks.Add(MajorityAnswersRule.Check, isWaived);
        if (failure is not null && !isWaived)
        {
            monitor.Report(MajorityAnswersRule.Check, node.Name, $"is in a connected majority, but PUT /{route} did not succeed within "
                + $"{MajorityAnswersRule.AnswerSeconds} s: {failure}");
        }

        return failure is null;
    }

    /// <summary>Retries until the deadline. Returns the last failure, or null after a success.</summary>
    private async Task<string?> PutAsync(string route, object body, double deadline)
    {
        var url = new Uri(node.Spec.Http, route);
        while (true)
        {
            var timeout = TimeSpan.FromSeconds(deadline - Now);
            var reply = await NodeHttp.SendAsync(HttpMethod.Put, url, NodeHttp.Json(body), timeout, CancellationToken.None);
            if (reply.IsDone)
                return null;

            await MachineFaults.SleepAsync(RetrySeconds);
            if (Now >= deadline)
                return reply.Text("error") ?? "no answer";
        }
    }
}
