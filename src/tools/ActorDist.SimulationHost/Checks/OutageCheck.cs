using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Workloads;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Takes a minority of a healthy cluster's replicas away and keeps it away. The majority must stay up and serve every store, and the health
/// reports must agree with what operations do and with what the disks hold.
/// </summary>
internal sealed class OutageCheck(
    ScheduledFault outage, IReadOnlyList<SimulatedNode> nodes, DiskAudit disks, RunRecorder run, CheckCounts counts)
{
    private const int Requests = 6;

    /// <summary>How old a write must be, in nanoseconds, for the doctor's repair check to cover it.</summary>
    private const long RepairLag = 10_000_000_000;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly List<SimulatedNode> _majority = [.. nodes.Where(node => !node.IsSpare && !outage.Nodes.Contains(node.Name, StringComparer.Ordinal))];

    /// <summary>Returns the violation, or null.</summary>
    public async Task<string?> RunAsync(FaultInjector faults)
    {
        string? problem = null;
        await MachineFaults.SleepAsync(outage.At);
        var conflicts = outage.Nemesis.Name is "cut" && nodes.Except(_majority).First() is { IsSpare: false } cutOff ? new ConflictCheck(_majority[0], cutOff) : null;
        await (conflicts?.PrepareAsync() ?? Task.CompletedTask);
        await faults.ApplyAsync(outage, async () =>
        {
            var least = MachineFaults.SleepAsync(outage.For);
            await (conflicts?.DivergeAsync() ?? Task.CompletedTask);
            problem = await CheckMinorityAsync() ?? await CheckProgressAsync();
            await least;
            problem ??= await CheckReportsAsync();
        });
        await faults.HealAsync(CancellationToken.None);
        return problem ?? await CheckRepairAsync() ?? (conflicts is null ? null : await conflicts.CompareAsync());
    }

    private static Task<bool> UntilAsync(Func<Task<bool>> condition) => Polling.UntilAsync(_ => condition(), Timeout, Interval, CancellationToken.None);

    private async Task<string?> CheckMinorityAsync()
    {
        if (outage.Nemesis.Name is not "cut")
            return null;
        // Also write through the last node, which is the spare if there is one. A bug could make it count itself and one replica as a
        // majority.
        var (node, last) = (nodes[NodeSpec.NumberOf(outage.Nodes[0]) - 1], nodes[NodeSpec.NumberOf(outage.Nodes[^1]) - 1]);
        counts.Add("minority");
        var stores = node.IsSpare ? Task.FromResult<string?>(null) : new MinorityCheck(node, _majority[0]).RunAsync();
        var wrong = await disks.WriteAsync(last, DiskAudit.Store.StateCrdt) ? last
            : await disks.WriteAsync(node, DiskAudit.Store.Registers) || await disks.WriteAsync(node, DiskAudit.Store.StateCrdt) ? node
            : null;
        return wrong is not null ? $"minority: {wrong.Name} acknowledged a write while it was partitioned from the majority"
            : await node.Client.IsReadyAsync(CancellationToken.None) ? $"health: {node.Name} reports that it is ready, but it cannot reach a majority"
            : await stores;
    }

    private async Task<string?> CheckProgressAsync()
    {
        foreach (var (node, store) in _majority.SelectMany(_ => Enum.GetValues<DiskAudit.Store>(), (node, store) => (node, store)))
        {
            if (!await UntilAsync(() => disks.WriteAsync(node, store)))
                return Stalled(node, $"write to {store}");
        }

        for (var number = 0; number < Requests; number++)
        {
            var (node, request) = (_majority[number % _majority.Count], new ScalingRequest($"outage-{number}", "outage/web", 1));
            if (!await UntilAsync(async () => (await node.Client.SubmitAsync(request, RequestTimeout, CancellationToken.None)).Outcome == SubmitOutcome.Executed))
                return Stalled(node, $"execute the request {request.RequestId}");
        }

        return await UntilAsync(async () => (await _majority[0].Client.GroupAsync("outage/web", CancellationToken.None))?.State.ActiveCapacity == Requests)
            ? null
            : Stalled(_majority[0], $"bring outage/web to {Requests} servers");

        string Stalled(SimulatedNode node, string action) => $"majority: {node.Name} could not {action} for {Timeout.TotalSeconds:0} s during '{outage.Label}'";
    }

    private async Task<string?> CheckReportsAsync()
    {
        var (node, tolerated) = (_majority[0], _majority.Count - (nodes.Count(each => !each.IsSpare) / 2) - 1);
        if (!await node.Client.IsReadyAsync(CancellationToken.None))
            return $"health: {node.Name} serves every store, but reports that it is not ready";
        var named = (await DoctorAsync("nodes")).Select(finding => $"{finding["node"]}").ToHashSet(StringComparer.Ordinal);
        if (nodes.FirstOrDefault(each => !each.IsSpare && named.Contains(each.Name) == _majority.Contains(each)) is { } wrong)
            return $"health: during '{outage.Label}', the doctor on {node.Name} {(named.Contains(wrong.Name) ? "reports" : "does not report")} {wrong.Name} as missing";
        var reported = (await DoctorAsync("registers")).FirstOrDefault();
        return (int?)reported?["tolerates"] == tolerated
            ? null
            : $"health: the registers survive {tolerated} more failures during '{outage.Label}', but the doctor on {node.Name} says: {reported?["message"]}";
    }

    private async Task<string?> CheckRepairAsync()
    {
        var asked = 0L;
        if (!await UntilAsync(IsRepairedAsync))
            return $"health: the doctor's repair check is not ok {Timeout.TotalSeconds:0} s after '{outage.Label}' has ended";
        return disks.Writes.Find(write => write.Store == DiskAudit.Store.Registers && write.Time < asked - RepairLag && !disks.IsEverywhere(write)) is { } hidden
            ? $"health: the doctor's repair check is ok, but {disks.Describe(hidden)}"
            : await disks.AwaitCopiesAsync() is { } missing ? $"replicas: {disks.Describe(missing)}" : null;

        async Task<bool> IsRepairedAsync()
        {
            asked = run.Now;
            return await DoctorAsync("repair") is [_, ..] checks && checks.TrueForAll(check => $"{check["status"]}" is "ok");
        }
    }

    private async Task<List<JsonNode>> DoctorAsync(string check)
    {
        var report = await NodeHttp.GetAsync<JsonNode>(new Uri(_majority[0].Spec.Http, "v1/doctor"), RequestTimeout, CancellationToken.None);
        return [.. report["checks"]!.AsArray().OfType<JsonNode>().Where(each => check.Equals($"{each["check"]}", StringComparison.Ordinal))];
    }
}
