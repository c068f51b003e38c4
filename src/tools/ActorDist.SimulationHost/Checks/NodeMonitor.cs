using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Node.Logging;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Simulation;
using ActorDist.SimulationHost.Checks.Failover;
using Serilog.Core;
using Serilog.Events;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Ends the run at the first exit, exception or logged error that no fault explains.</summary>
internal sealed class NodeMonitor(RunRecorder run, ClusterHome home, FaultWindows faults) : ILogEventSink
{
    private readonly List<string> _violations = [];

    public CheckCounts Checks => faults.Checks;

    public FaultWindows Faults => faults;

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
        Checks.Add("exit");
        if (code is SimulatedNode.CannotStart or SimulatedNode.Failed)
        {
            if (!IsExplainedByDisk(node, code))
                Report("exit", node.Name, $"exited with code {code}. Its log ends with: {lastLine}");
        }
        else if (!node.IsTerminating)
        {
            Report("exit", node.Name, $"exited with code {code}, although nobody asked it to. Its log ends with: {lastLine}");
        }

        faults.Begin(Exemption.Downed, node.Name).Dispose();
    }

    /// <summary>Receives each error on the machine that logs it.</summary>
    public void Emit(LogEvent logEvent)
    {
        using var text = new StringWriter();
        new OneLineFormatter().Format(logEvent, text);
        var (node, line) = (Machine.Current.Name, text.ToString().TrimEnd());
        var source = logEvent.Properties.GetValueOrDefault(Constants.SourceContextPropertyName) as ScalarValue;
        var error = new LoggedError(source?.Value as string, logEvent.Exception);

        // An error that has no peer's address may be about any peer.
        var others = home.Spec.Nodes.Where(each => !each.Name.Equals(node, StringComparison.Ordinal)).ToList();
        var named = others.FindAll(each => line.Contains($"@{each.Address}]", StringComparison.Ordinal));
        string[] peers = [.. (named.Count > 0 ? named : others).Select(each => each.Name)];
        if (!Exemption.Errors.Any(each => each.Matches(error) && faults.Waives(each.Exemption, node, peers)))
            Report("error", node, $"logged in {error.Source ?? "its host"}: {line}");
    }

    public void Report(string check, string node, string what) => Report(check, $"{node} {what}");

    public void Report(string check, string what) => _violations.Add($"{check}: at {run.Now / 1e9:0.000} s, {what}");

    private bool IsExplainedByDisk(SimulatedNode node, int code)
    {
        if (code == SimulatedNode.Failed)
            return node.IsTerminating && faults.Waives(Exemption.FailedStorage, node.Name);
        return faults.Waives(node.IsDamaged ? Exemption.RefusedStart : Exemption.FailedStorage, node.Name);
    }
}
