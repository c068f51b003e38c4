using System.Diagnostics;
using ActorDist.Management.Problems;

namespace ActorDist.Testbed;

public sealed partial class TestedCluster
{
    private static readonly TimeSpan ProblemTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan ProblemPollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Long enough for a singleton or a region that is broken now to be reported.</summary>
    private static readonly TimeSpan ProblemFreeTime = 2 * Onsets.Grace;

    /// <summary>
    /// Gets the summary of each run of random faults, and the problems that remain when the recovered cluster is disposed. The default
    /// is the seed's output in a simulation, and the console otherwise.
    /// </summary>
    public Action<string> Output { get; set; } = Simulator is { } simulator ? simulator.Report : Console.WriteLine;

    /// <summary>
    /// Lists the current problems, as the dashboard would, one line each. Nodes that the test has killed or stopped are left out.
    /// </summary>
    public async Task<IReadOnlyList<string>> ProblemsAsync()
    {
        var problems = new List<string>();
        var answering = new List<TestedNode>();
        foreach (var node in _nodes.Where(node => !node.WasKilled && !node.IsStopping))
        {
            var lines = node.IsThere ? await node.ProblemsAsync() : ["The node has shut itself down."];
            problems.AddRange((lines ?? ["The node is paused, or does not answer."]).Select(line => $"{node}: {line}"));
            if (lines is not null)
                answering.Add(node);
        }

        problems.AddRange(await SplitsAsync(answering));
        return problems;
    }

    /// <summary>Waits until no node has had a problem for 30 s. Call it after <see cref="RecoverAsync"/>.</summary>
    /// <exception cref="ProblemsRemainException">There are still problems after three minutes.</exception>
    public Task MustHaveNoProblemsAsync(CancellationToken cancellation = default) => MustHaveNoProblemsAsync(ProblemTimeout, cancellation);

    /// <summary>Like <see cref="MustHaveNoProblemsAsync(CancellationToken)"/>, with another time for the problems to clear.</summary>
    public async Task MustHaveNoProblemsAsync(TimeSpan timeout, CancellationToken cancellation = default)
    {
        var total = Stopwatch.StartNew();
        var problemFree = Stopwatch.StartNew();
        while (true)
        {
            if (await ProblemsAsync() is [_, ..] problems)
            {
                if (total.Elapsed >= timeout)
                    throw new ProblemsRemainException(problems, timeout);
                problemFree.Restart();
            }

            if (problemFree.Elapsed >= ProblemFreeTime)
                return;
            await Task.Delay(ProblemPollInterval, cancellation);
        }
    }

    /// <summary>Problems are expected while a fault lasts, so they are printed only if none does.</summary>
    private async Task PrintRemainingProblemsAsync()
    {
        var hasFault = Faults.HasBrokenLinks || _nodes.Any(node => node.WasKilled || node.IsPaused);
        if (hasFault || await ProblemsAsync() is not [_, ..] problems)
            return;
        var sinceFault = Stopwatch.GetElapsedTime(Faults.LastChange);
        var recovery = Faults.LastChange == 0 ? "" : $", {sinceFault.TotalSeconds:0} s after the last fault";
        Output($"Problems at the end of the test{recovery}:\n  {string.Join("\n  ", problems)}");
    }
}
