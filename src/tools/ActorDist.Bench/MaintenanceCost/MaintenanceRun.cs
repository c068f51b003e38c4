using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ActorDist.Bench.Curves;
using ActorDist.Bench.Quorum.Reports;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Memory;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.MaintenanceCost;

/// <summary>
/// Fills three nodes and times the maintenance tasks that scan all data. Objects have two primaries, so that the third node keeps hints.
/// </summary>
/// <param name="items">How many registers, and how many objects.</param>
/// <param name="bytes">The size of each value.</param>
/// <param name="rest">The duration of the idle measurement.</param>
/// <param name="timeline">Receives progress.</param>
internal sealed class MaintenanceRun(int items, int bytes, TimeSpan rest, BenchTimeline timeline)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <param name="program">The node executable, or null for this build's.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="ClusterException">A step failed, or did not end in time.</exception>
    public async Task<IReadOnlyList<MaintenanceStep>> RunAsync(string? program, CancellationToken cancellation)
    {
        string[] settings = ["actordist.quorum.buckets.lww.n=2", "actordist.quorum.buckets.lww.sloppy=on"];
        await using var system = new NodeSystem("production", settings, program);
        return await timeline.ShowAsync("upkeep", async progress =>
        {
            await system.StartAsync(progress, cancellation);
            return await MeasureAsync(system, progress, cancellation);
        });
    }

    private async Task<List<MaintenanceStep>> MeasureAsync(NodeSystem system, IProgress<string> progress, CancellationToken cancellation)
    {
        var (all, away, others) = (system.Members, system.Members[^1], system.Members.SkipLast(1).ToArray());
        using var http = LabCredentials.Client(system.HttpOf(all[0]), Timeout);
        using var reports = new StoreReports(system.HttpOf(all[0]));
        using var clients = new ItemClients(others);
        var objects = new Population(items, ItemOperations.PutObject(bytes));
        List<MaintenanceStep> steps = [];

        await StepAsync("write registers", all, () => clients.MakeAsync(new Population(items, ItemOperations.PutRegister(bytes)), 0, cancellation));
        await StepAsync("write objects", all, () => clients.MakeAsync(objects, 0, cancellation));
        await StepAsync("back up", all, () => BackUpAsync(http, cancellation));
        await away.KillAsync(cancellation);
        await clients.MakeAsync(objects, 0, cancellation);
        await StepAsync("restart, hand off", others, async () =>
        {
            await away.RestartAsync(progress, cancellation);
            await UntilAsync(
                "the hand-off", async token => (await reports.AllAsync(token)).Count(report => report.Hints.Count == 0) == all.Count, cancellation);
        });
        await away.KillAsync(cancellation);
        Directory.Delete(away.DataFolder, recursive: true);
        await away.RestartAsync(progress, cancellation);
        await StepAsync("replace a disk", all, async () =>
            await DemandAsync(await http.PostAsJsonAsync("v1/replicas", new { Add = new[] { away.Name }, Remove = new[] { away.Name } }, cancellation)));
        await StepAsync("rest", all, () => Task.Delay(rest, cancellation));
        return steps;

        async Task StepAsync(string name, IReadOnlyList<ISystemMember> running, Func<Task> step)
        {
            progress.Report(name);
            var (cpu, clock) = (MemberCpu.Of(running), Stopwatch.StartNew());
            await step();
            steps.Add(new MaintenanceStep(
                name, clock.Elapsed.TotalSeconds, (MemberCpu.Of(running) - cpu).TotalSeconds, running.Max(member => MemberMemory.Of(member).AnonymousBytes)));
            timeline.Say($"{name}: {steps[^1].Seconds:0.0} s");
        }
    }

    private async Task BackUpAsync(HttpClient http, CancellationToken cancellation)
    {
        var at = new Uri("v1/backups/upkeep", UriKind.Relative);
        await DemandAsync(await http.PutAsync(at, content: null, cancellation));
        JsonNode? backup = null;
        await UntilAsync("the backup", async token => (string?)(backup = await http.GetFromJsonAsync<JsonNode>(at, token))!["state"] is not "writing", cancellation);
        if ((string?)backup!["state"] is not "written" || (long)backup["registers"]! < items || (long)backup["objects"]! != items)
            throw new ClusterException($"The backup is incomplete: {backup.ToJsonString()}");
    }

    private static async Task DemandAsync(HttpResponseMessage answer)
    {
        using (answer)
        {
            if (!answer.IsSuccessStatusCode)
                throw new ClusterException($"{answer.RequestMessage?.RequestUri}: {await answer.Content.ReadAsStringAsync()}");
        }
    }

    private static async Task UntilAsync(string what, Func<CancellationToken, Task<bool>> isThrough, CancellationToken cancellation)
    {
        if (!await Polling.UntilAsync(isThrough, Timeout, Interval, cancellation))
            throw new ClusterException($"Timed out after {Timeout.TotalMinutes:0} minutes waiting for {what}.");
    }
}
