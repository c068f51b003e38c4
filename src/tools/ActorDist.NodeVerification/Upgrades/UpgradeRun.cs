using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Testbed.Processes;
using Checked = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary>Upgrades three nodes one at a time under load, rolls them back, and optionally upgrades again and finalizes.</summary>
internal sealed class UpgradeRun(ClusterHome home, DemoTimeline timeline)
{
    private const int Nodes = 3;

    /// <summary>The grace period for failures after a restart, while gossip spreads the new incarnation.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(3);

    /// <summary>The pause between restarts, which exercises the mixed-version cluster.</summary>
    private static readonly TimeSpan Between = TimeSpan.FromSeconds(3);

    private readonly List<(TimeSpan From, TimeSpan To)> _restarts = [];

    /// <summary>Whether the run ends with a finalized upgrade.</summary>
    public bool Finalizes { get; init; }

    /// <summary>A folder with a data directory for each node, or null for empty disks.</summary>
    public string? Data { get; init; }

    /// <summary>Settings for every node, each <c>path=value</c>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Runs the upgrade.</summary>
    /// <param name="from">The initial executable.</param>
    /// <param name="to">The executable to upgrade to.</param>
    /// <param name="oneWay">Skips the rollback.</param>
    /// <param name="cancellation">Stops the run.</param>
    /// <exception cref="ClusterException">A node did not start, or a change was never acknowledged.</exception>
    public async Task<UpgradeReport> RunAsync(string from, string to, bool oneWay, CancellationToken cancellation)
    {
        await StartAsync(from, cancellation);
        var startedFinalized = await IsFinalizedAsync(cancellation);
        var heldLock = await HeldLock.AcquireAsync(home.Nodes[0], cancellation);

        using var client = new ClusterClient(LabCredentials.Secure(new ClientOptions([.. home.Nodes.Select(node => node.Spec.Http)])));
        var load = new UpgradeLoad(timeline.Clock, client);
        load.Use(home.Nodes);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var running = load.RunAsync(stop.Token);
        await Task.Delay(Between, cancellation);
        var finalization = Finalizes ? new FinalizationCheck(home, to) : null;
        foreach (var program in oneWay ? (string[])[to] : Finalizes ? [to, from, to] : [to, from])
        {
            foreach (var (index, name) in home.Nodes.Select(node => node.Name).ToList().Index())
            {
                await RestartAsync(name, program, load, cancellation);
                if (finalization is not null)
                    await finalization.AfterRestartAsync(isMixed: index < Nodes - 1, cancellation);
            }

            timeline.Event("all", program);
        }

        if (finalization is not null)
        {
            await finalization.FinalizeAsync(cancellation);
            timeline.Event("finalized", to);
            await Task.Delay(Between, cancellation);
        }

        await stop.CancelAsync();
        await running;
        var report = await JudgeAsync(load, heldLock, cancellation) with { StartedFinalized = startedFinalized };
        if (finalization is null)
            return report;
        await finalization.TryRollbackAsync(name => ReplaceProgramAsync(name, from, cancellation));
        return finalization.Violation is { } violation ? report with { Verdict = Verdict.Violated, Reason = violation } : report;
    }

    private async Task StartAsync(string program, CancellationToken cancellation)
    {
        string[] settings = ["akka.cluster.failure-detector.acceptable-heartbeat-pause=3s", .. Settings];
        var spec = ClusterSpec.Of(Nodes, "lab", freePorts: true, settings);
        spec = spec with { Nodes = [.. spec.Nodes.Select(node => node with { Program = program })] };
        if (Data is not null)
            CopyDisks(spec, Data);
        await timeline.StartingAsync(progress => new ClusterControl(home).StartAllAsync(spec, progress, cancellation));
        timeline.Event("up", program);
    }

    private void CopyDisks(ClusterSpec spec, string folder)
    {
        home.Save(spec);
        foreach (var node in home.Nodes)
        {
            var data = Path.Combine(folder, node.Name);
            if (!Directory.Exists(data))
                throw new ClusterException($"{data} does not exist. --data requires a folder with the data directories n1, n2 and n3.");
            node.CopyDiskFrom(data);
        }
    }

    private async Task<bool> IsFinalizedAsync(CancellationToken cancellation)
    {
        var doctor = new Uri(home.Nodes[0].Spec.Http, "v1/doctor");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, doctor, body: null, ClusterControl.StartTimeout, cancellation);
        return !reply.Demand(doctor, 503).BodyText.Contains("not finalized", StringComparison.Ordinal);
    }

    private async Task ReplaceProgramAsync(string name, string program, CancellationToken cancellation)
    {
        await home.Node(name).StopAsync(ClusterControl.LeaveTimeout, cancellation);
        home.Save(home.Spec with
        {
            Nodes = [.. home.Spec.Nodes.Select(node => string.Equals(node.Name, name, StringComparison.Ordinal) ? node with { Program = program } : node)],
        });
        await new ClusterControl(home).StartAsync(name, new Progress<string>(), cancellation);
    }

    private async Task RestartAsync(string name, string program, UpgradeLoad load, CancellationToken cancellation)
    {
        var began = timeline.Clock.Elapsed;
        load.Use(home.Nodes.Where(node => !string.Equals(node.Name, name, StringComparison.Ordinal)));
        await ReplaceProgramAsync(name, program, cancellation);
        load.Use(home.Nodes);
        _restarts.Add((began, timeline.Clock.Elapsed + Aftermath));
        timeline.Event(began, "restarted", $"{name}, ready again after {(timeline.Clock.Elapsed - began).TotalSeconds:0.0} s");
        await Task.Delay(Aftermath + Between, cancellation);
        if (!await Polling.UntilAsync(IsRepairedAsync, TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(1), cancellation))
            throw new ClusterException($"The register replicas still differ two minutes after the restart of {name}.");

        // Pass if some node gives no repair report, because a version without repair cannot be compared.
        async Task<bool> IsRepairedAsync(CancellationToken token) =>
            await RepairReport.ReadAsync(home.Node(name).Spec.Http, token) is var replicas && (replicas.Count < Nodes || replicas.All(each => each.Value));
    }

    private async Task<UpgradeReport> JudgeAsync(UpgradeLoad load, HeldLock heldLock, CancellationToken cancellation)
    {
        var missing = new List<string>();
        foreach (var node in home.Nodes)
            missing.AddRange(await load.MissingAsync(node, cancellation));
        if (await heldLock.HandOverAsync(home.Nodes[^1], cancellation) is { } lostLock)
            missing.Add(lostLock);
        var audit = await load.Auditor.FinishAsync(home.Nodes, home.Cloud, cancellation);
        timeline.Event("audited", audit.Totals);
        var gap = audit.Judgement.Verdict == Checked.Unknown ? audit.Judgement.Sentence : null;
        var isOfRestart = load.Failures.ToLookup(failure => _restarts.Exists(restart => failure.To >= restart.From && failure.From <= restart.To));
        foreach (var (_, at, why) in load.Failures.Take(20))
            timeline.Event(at, "failed", why);
        var reason = missing.Count > 0 ? $"{missing.Count} acknowledged changes are missing, first {missing[0]}"
            : audit.Judgement.Verdict == Checked.Violated ? audit.Judgement.Sentence
            : isOfRestart[false].FirstOrDefault().Why is { } other ? $"a request failed while no node was restarting: {other}"
            : null;
        return new UpgradeReport(
            reason is not null ? Verdict.Violated : gap is not null ? Verdict.Unknown : Verdict.Held,
            reason ?? gap,
            _restarts.Count,
            load.Acknowledged,
            isOfRestart[true].Count(),
            isOfRestart[false].Count(),
            Math.Round(load.Longest.TotalSeconds, 3));
    }
}
