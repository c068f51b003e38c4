using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>Starts the systems that a run is about.</summary>
/// <param name="options">Which, and how.</param>
/// <param name="timeline">Where to show what happens.</param>
internal sealed class SystemSource(BenchOptions options, BenchTimeline timeline)
{
    private readonly string? _etcd = EtcdInstallation.Find();

    /// <summary>The systems that this machine has; says how to install one that it has not.</summary>
    /// <exception cref="ClusterException">There is none.</exception>
    public IReadOnlyList<string> Available()
    {
        if (_etcd is not null || !options.Systems.Contains(SystemNames.Etcd, StringComparer.Ordinal))
            return options.Systems;
        if (options.Systems.Count == 1)
            throw new ClusterException(EtcdInstallation.HowToInstall);
        timeline.Say(EtcdInstallation.HowToInstall);
        return [SystemNames.Ours];
    }

    /// <summary>Starts one, does the work, and takes it down whatever becomes of that.</summary>
    /// <exception cref="ClusterException">It did not come up.</exception>
    public async Task<T> WithAsync<T>(
        string name, Func<ISystemUnderTest, IProgress<string>, Task<T>> work, CancellationToken cancellation)
    {
        await using var system = Create(name);
        return await timeline.ShowAsync(name, async progress =>
        {
            progress.Report("starting 3 members");
            await system.StartAsync(progress, cancellation);
            return await work(system, progress);
        });
    }

    /// <summary>One that is not started yet; nodes of ours get the settings beside those that were asked for.</summary>
    public ISystemUnderTest Create(string name, params string[] settings) => options.IsOneDown ? new OneDown(Whole(name, settings)) : Whole(name, settings);

    private ISystemUnderTest Whole(string name, string[] settings) => name switch
    {
        SystemNames.Etcd => new EtcdSystem(_etcd!, options.LeaderOnly, options.Network),
        SystemNames.Other => new NodeSystem(options.Profile, [.. settings, .. options.Settings], options.Beside) { Network = options.Network },
        _ => new NodeSystem(options.Profile, [.. settings, .. options.Settings], options.Program) { Network = options.Network },
    };
}
