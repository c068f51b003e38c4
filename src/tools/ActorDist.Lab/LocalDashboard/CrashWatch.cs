using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Problems;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Finds an application's processes that threw, or ended before they had joined. A crash lasts until its node is up.</summary>
internal sealed class CrashWatch
{
    private const int ReadLines = 2000;
    private const int MaxExceptionLength = 300;

    private readonly Dictionary<string, ProcessIdentity> _examined = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ProcessIdentity?> _joined = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Trouble> _crashes = new(StringComparer.Ordinal);

    /// <summary>Returns the crashes that last.</summary>
    public IReadOnlyCollection<Trouble> Update(ClusterHome home, ClusterFrame? before, ClusterFrame frame)
    {
        foreach (var node in home.Nodes)
        {
            var state = frame.States.GetValueOrDefault(node.Name);
            if (state is "up")
            {
                _joined[node.Name] = node.Identity;
                _crashes.Remove(node.Name);
            }

            if (state is not "dead" || node.Identity is not { IsAlive: false } process)
                continue;
            if (_examined.TryGetValue(node.Name, out var examined) && examined == process)
                continue;

            _examined[node.Name] = process;

            // A node that was removed may look as if it were starting, because it lists no members.
            var wasStarting = before?.States.GetValueOrDefault(node.Name) is "starting" && _joined.GetValueOrDefault(node.Name) != process;
            if (Examine(home, node, wasStarting) is { } crash)
                _crashes[node.Name] = new Trouble($"crash {process}", crash);
        }

        return _crashes.Values;
    }

    private static Problem? Examine(ClusterHome home, NodeProcess node, bool wasStarting)
    {
        var command = FaultLog.Read(home).LastOrDefault(fault => fault.Nodes.Contains(node.Name, StringComparer.Ordinal));
        if (command?.Action is "kill")
            return null;

        var exception = AppLog.UnhandledException(node.LogTail(ReadLines));
        if (exception is null && !wasStarting)
            return null;

        var message = wasStarting ? "The process ended before it had joined the cluster." : "An unhandled exception ended the process.";
        return new Problem("crash", Actor: "", DateTimeOffset.UtcNow, message, "Its log has the details. Fix the cause, and press Rebuild.")
        {
            Node = node.Name,
            Exception = exception?[..Math.Min(exception.Length, MaxExceptionLength)],
        };
    }
}
