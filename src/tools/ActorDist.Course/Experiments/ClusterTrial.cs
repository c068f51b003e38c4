using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments;

/// <summary>Starts a cluster, runs an experiment on it, and always stops it afterwards.</summary>
internal sealed class ClusterTrial(IClusterExperiment experiment, DemoTimeline timeline, RunRecorder recorder, int seed)
{
    /// <summary>The mutant to run on every node, or null for the real implementation.</summary>
    public string? Mutant { get; init; }

    /// <summary>Called with the cluster once it is up, and with null before it stops.</summary>
    public Action<ClusterHome?>? Shown { get; init; }

    /// <summary>Runs the experiment.</summary>
    /// <param name="nodes">A larger cluster size, or null for the experiment's default.</param>
    /// <param name="inNamespaces">Whether each node has a network namespace of its own.</param>
    /// <param name="keep">Keeps logs and data even if the verdict is as expected.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<Trial> RunAsync(int? nodes, bool inNamespaces, bool keep, CancellationToken cancellation)
    {
        var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-lab-").FullName);
        var control = new ClusterControl(home);
        var spec = experiment.Cluster with { Mutant = Mutant };
        for (var number = spec.Nodes.Count + 1; number <= nodes; number++)
            spec = spec.With($"n{number}");
        await using var namespaces = inNamespaces ? await NamespaceLinks.CreateAsync(spec.Nodes, cancellation) : null;
        if (namespaces is not null)
            spec = spec with { Nodes = [.. spec.Nodes.Select(namespaces.Inside)] };
        Finding? finding = null;
        try
        {
            finding = await FindAsync(
                async () =>
                {
                    await timeline.StartingAsync(progress => control.StartAllAsync(spec, progress, cancellation));
                    recorder.Say("up", Names.Of(home.Nodes.Select(node => node.Name)));
                    Shown?.Invoke(home);
                    await using var sampler = MemberSampler.Start(home, recorder.Timeline);
                    var cluster = new ExperimentCluster(home, (ILinks?)namespaces ?? new FaultSwitchLinks(() => home.Nodes), recorder, seed);
                    var found = await experiment.RunAsync(cluster, cancellation);
                    return found.Verdict == Verdict.Held ? found.Given(await cluster.CoverageAsync(cancellation)) : found;
                },
                cancellation);
        }
        finally
        {
            Shown?.Invoke(null);
            await control.KillAllAsync();
            if (finding?.Verdict == (Mutant is null ? Verdict.Held : Verdict.Violated) && !keep)
                Directory.Delete(home.Folder, recursive: true);
            else
                await Console.Error.WriteLineAsync($"The nodes' logs and data are kept in {home.Folder}");
        }

        return new Trial(finding, [.. spec.Nodes.Select(node => node.Name)], spec.Settings);
    }

    /// <summary>
    /// Runs an experiment and turns cancellation or a harness failure into an unknown finding. Histories recorded so far are still checked.
    /// </summary>
    public static async Task<Finding> FindAsync(Func<Task<Finding>> experiment, CancellationToken cancellation)
    {
        try
        {
            return await experiment();
        }
        catch (ClusterException e)
        {
            return Finding.Unknown(e.Message);
        }
        catch (HttpRequestException e)
        {
            return Finding.Unknown($"a node did not answer: {e.Message}");
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return Finding.Unknown(Finding.Stopped);
        }
    }
}
