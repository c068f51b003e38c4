using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.SimulationHost.Checks.Failover;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Ends the run at the first exit, exception or logged error that no fault explains.</summary>
internal sealed class NodeMonitor(RunRecorder run, ClusterHome home, CheckCounts checks)
{
    private readonly List<string> _violations = [];
    private readonly List<(string Node, double At)> _downed = [];

    public CheckCounts Checks => checks;

    public FailoverMonitor Failover { get; set; } = null!;

    public string? Violation => _violations.FirstOrDefault();

    /// <summary>Why a node refused its first start, on an empty disk.</summary>
    public string? RejectedSettings { get; private set; }

    public void Crashed(SimulatedNode node, Exception exception)
    {
        Console.WriteLine($"Unhandled exception. {exception}");
        Report("crash", node.Name, $"ended with an unhandled {exception.GetType().Name}: {exception.Message}");
    }

    public void Exited(SimulatedNode node, int code, string lastLine)
    {
        if (code == SimulatedNode.CannotStart && node.Starts == 1 && run.Faults.Count == 0)
            RejectedSettings ??= lastLine;
        var hasFailed = code is SimulatedNode.Failed or SimulatedNode.CannotStart;
        checks.Add("exit");
        if (!(hasFailed ? node.IsDamaged || IsExempt(node.Name, Exemption.FailedExit) : Failover.MayStop(node)))
            Report("exit", node.Name, $"exited with code {code}. Its log ends with: {lastLine}");
        Downed(node.Name);
    }

    public void Downed(string node) => _downed.Add((node, run.Now / 1e9));

    public void Logged(string machine, string line)
    {
        if (line.Contains(Exemption.Quarantine, StringComparison.Ordinal))
            Failover.Quarantined(machine, line);
        if (line.Split(' ', 3) is [_, "error" or "fatal", _] && !IsExempt(machine, line))
            Report("error", machine, $"logged: {line}");
    }

    private bool IsExempt(string node, string line)
    {
        var others = home.Spec.Nodes.Where(each => !each.Name.Equals(node, StringComparison.Ordinal)).ToList();
        var named = others.FindAll(each => line.Contains($"@{each.Address}]", StringComparison.Ordinal));
        var now = run.Now / 1e9;
        var faults = from fault in run.Faults
                     let label = fault.What.Split(' ')
                     select (KnownNemeses.Of(label[0]).Name, label[1].Split(','), now - fault.To);
        var exemption = Exemption.For(
            line,
            node,
            [.. (named.Count > 0 ? named : others).Select(each => each.Name)],
            faults.Concat(_downed.Select(each => (Exemption.Downed, new[] { each.Node }, now - each.At))));
        if (exemption is not null)
            checks.Add($"{CheckSummary.ExemptionPrefix}{exemption.Name}", isWaived: true);
        return exemption is not null;
    }

    public void Report(string check, string node, string what) => _violations.Add($"{check}: at {run.Now / 1e9:0.000} s, {node} {what}");
}
