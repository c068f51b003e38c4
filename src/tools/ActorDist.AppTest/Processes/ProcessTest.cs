using ActorDist.AppTest.Runs;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Applications;

namespace ActorDist.AppTest.Processes;

/// <summary>Runs a test on real processes. Each run has a new cluster, with free ports and empty folders.</summary>
/// <param name="spec">The cluster, with builds that are still in their projects' folders.</param>
/// <param name="old">The builds to upgrade from, or null.</param>
/// <param name="scratch">A private folder that the caller deletes.</param>
internal sealed class ProcessTest(ClusterSpec spec, IReadOnlyList<AppBuild>? old, string scratch)
{
    /// <summary>Leaves the nodes' logs in a folder.</summary>
    /// <exception cref="Testbed.Processes.ClusterException">The cluster did not start.</exception>
    public async Task<TestResult> RunAsync(TestSettings settings, string logs, Action<RunEvent> progress, CancellationToken cancellation)
    {
        var home = new ClusterHome(Path.Combine(scratch, $"seed-{settings.Seed}"));
        var control = new ClusterControl(home);
        try
        {
            var current = await InstallAsync(home, spec, cancellation);
            var first = current;
            if (old is not null)
                first = await InstallAsync(home, current with { App = current.App! with { Builds = old } }, cancellation);

            foreach (var line in LaunchNotice.Of(home, first))
                await Console.Error.WriteLineAsync(line);
            await StartProgress.ShowAsync("starting the nodes", shown => control.StartAllAsync(first, shown, cancellation));

            // The keys are random, because a database that the nodes share outlives the run.
            using var run = new TestRun(new ProcessCluster(home, cancellation), settings, new Random(), progress, cancellation)
            {
                SetBuild = old is null ? null : Switch,
            };
            return await run.RunAsync();

            void Switch(string node, BuildAge age) => SetBuild(home, node, age == BuildAge.New ? current : first);
        }
        finally
        {
            await control.KillAllAsync();
            foreach (var node in home.Nodes.Where(node => File.Exists(node.ConsoleLog)))
                File.Copy(node.ConsoleLog, Path.Combine(logs, $"{node.Name}.log"), overwrite: true);
        }
    }

    /// <summary>Saving the spec keeps its snapshots when the next builds are installed.</summary>
    private static async Task<ClusterSpec> InstallAsync(ClusterHome home, ClusterSpec wanted, CancellationToken cancellation)
    {
        using (await home.LockAsync(cancellation))
        {
            var installed = AppBuilds.Install(home, wanted with { DashboardPort = null });
            home.Save(installed);
            return installed;
        }
    }

    private static void SetBuild(ClusterHome home, string node, ClusterSpec wanted)
    {
        home.Save(home.Spec with { App = home.Spec.App! with { Builds = wanted.App!.Builds } });
        home.Node(node).ForgetBuild();
    }
}
