using ActorDist.Bench.Registers.Etcd;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Bench.Registers.Output;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>Creates and starts the systems under test.</summary>
internal sealed class SystemSource(BenchOptions options, BenchTimeline timeline)
{
    private readonly string? _etcd = EtcdInstallation.Find();

    /// <summary>Returns the requested systems that are installed, and prints how to install a missing one.</summary>
    /// <exception cref="ClusterException">None is installed.</exception>
    public IReadOnlyList<string> Available()
    {
        if (_etcd is not null || !options.Systems.Contains(SystemNames.Etcd, StringComparer.Ordinal))
            return options.Systems;
        if (options.Systems.Count == 1)
            throw new ClusterException(EtcdInstallation.HowToInstall);
        timeline.Say(EtcdInstallation.HowToInstall);
        return [SystemNames.Ours];
    }

    /// <summary>Measures the requested systems that are installed, in turns.</summary>
    public AlternatingWindows<ISystemUnderTest> InTurns() => new(Available(), Create, options.Load, options.Rounds, timeline);

    /// <summary>Starts a system, runs the work, and always stops it afterwards.</summary>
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

    /// <summary>Creates a system without starting it. The extra settings apply only to ActorDist nodes.</summary>
    public ISystemUnderTest Create(string name, params string[] settings) => options.IsOneDown ? new OneDown(Whole(name, settings)) : Whole(name, settings);

    private ISystemUnderTest Whole(string name, string[] settings) => name switch
    {
        SystemNames.Etcd => new EtcdSystem(_etcd!, options.LeaderOnly, options.Network),
        SystemNames.Other => new NodeSystem(options.Profile, [.. settings, .. options.Settings], options.Beside) { Network = options.Network },
        _ => new NodeSystem(options.Profile, [.. settings, .. options.Settings], options.Program) { Network = options.Network },
    };
}
