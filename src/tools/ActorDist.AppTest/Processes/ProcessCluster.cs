using ActorDist.AppTest.Runs;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Launcher;
using LinkFault = ActorDist.Cluster.Faults.Links.LinkFault;

namespace ActorDist.AppTest.Processes;

/// <summary>An application's nodes as <c>up --app</c> runs them.</summary>
internal sealed class ProcessCluster(ClusterHome home, CancellationToken cancellation) : IBreakableCluster
{
    /// <summary>The exit code of a .NET process after an unhandled exception, on Linux and macOS.</summary>
    private const int Aborted = 134;

    /// <summary>The same on Windows.</summary>
    private const int UnhandledException = unchecked((int)0xE0434352);

    /// <summary>A node that has not joined after this many starts in a row will not.</summary>
    private const int MaxStarts = 4;

    private readonly FaultSwitchLinks _links = new(() => home.Nodes);
    private readonly Dictionary<string, int> _starts = new(StringComparer.Ordinal);

    public ClusterSpec Spec => home.Spec;

    public IReadOnlyList<string> Dependencies => [.. Spec.App!.Dependencies.Select(dependency => dependency.Name)];

    public Task KillAsync(string node) => IfRunningAsync(node, process => process.KillAsync(cancellation));

    public Task StopAsync(string node) => home.Node(node).EndAsync(2 * ClusterControl.LeaveTimeout, cancellation);

    public Task PauseAsync(string node) => IfRunningAsync(node, process => process.PauseAsync(cancellation));

    public Task ResumeAsync(string node) =>
        home.Node(node) is { State: NodeState.Paused } paused ? paused.ResumeAsync(cancellation) : Task.CompletedTask;

    public Task BreakAsync(IReadOnlyList<LinkFault> links) => _links.ApplyAsync([.. links.Select(LineLink.Of)], cancellation);

    public Task<string?> HealAsync() => _links.HealAsync(cancellation);

    public async Task<bool> StartEndedAsync()
    {
        var ended = home.Nodes.Except(home.Alive).ToList();
        foreach (var node in ended)
        {
            var log = AppLog.Explain(node.LogTail(2000), node.ExitCode).ToList();
            if (node.ExitCode is Aborted or UnhandledException)
            {
                var crash = new Violation(ViolationKind.Crashed, $"{node.Name} crashed with an unhandled exception.", []);
                throw new TestEndedException(crash) { Details = log };
            }

            _starts[node.Name] = _starts.GetValueOrDefault(node.Name) + 1;
            if (_starts[node.Name] > MaxStarts)
                throw new TestEndedException($"{node.Name} ends at each start, with exit code {node.ExitCode}.") { Details = log };

            using (await home.LockAsync(cancellation))
                await new NodeStarter(home, [node.Name]).LaunchAsync(cancellation);
        }

        return ended.Count > 0;
    }

    public async Task<MemberSight?> SightOfAsync(string node)
    {
        var process = home.Node(node);
        if (process.State != NodeState.Running || !await process.Client.IsReadyAsync(cancellation))
            return null;

        lock (_starts)
            _starts.Remove(node);
        if (!process.IsMember)
            return new MemberSight([], []);

        try
        {
            var view = await process.Client.MembersAsync(cancellation);
            var up = view.Members.Where(member => member.IsUp && !view.Suspects(member.Name));
            return new MemberSight([.. view.Members.Select(member => member.Name)], [.. up.Select(member => member.Name)]);
        }
        catch (HttpRequestException)
        {
            // It has just ended, or is too busy to answer.
            return null;
        }
    }

    public async Task<IReadOnlyList<string>> ProblemsAsync() =>
        [.. (await AppDoctor.ReadAsync(home.Running, cancellation)).Select(problem => problem.ToString())];

    private Task IfRunningAsync(string node, Func<NodeProcess, Task> signal) =>
        home.Node(node) is { State: NodeState.Running } running ? signal(running) : Task.CompletedTask;
}
