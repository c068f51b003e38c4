using ActorDist.Simulation;
using ActorDist.Simulation.Running;

namespace ActorDist.Testbed;

/// <summary>The faults for <see cref="TestedCluster.BreakAtRandomAsync"/> that require a simulation.</summary>
public static class SimulatedNemesis
{
    /// <summary>Like <see cref="Nemesis.Kill"/>, but unsynced writes are lost or torn.</summary>
    public static Nemesis PowerLoss { get; } = new("power loss", async (cluster, random) =>
    {
        await RandomFaults.AimAsync();
        var node = cluster.DrawTarget(random).Name;
        await cluster.LosePowerAsync(node);
        return new BegunFault($"{node} lost power", () => cluster.StartAsync(node));
    });

    /// <inheritdoc cref="MachineFault.SlowDisk"/>
    public static Nemesis SlowDisk { get; } = Of("slow disk", MachineFault.SlowDisk, machine => machine.Disk.Syncs, "no file was synced");

    /// <inheritdoc cref="MachineFault.FullDisk"/>
    public static Nemesis FullDisk { get; } = Of("full disk", MachineFault.FullDisk, machine => machine.Disk.FullReports, "no write was rejected");

    /// <inheritdoc cref="MachineFault.ClockJump"/>
    public static Nemesis ClockJump { get; } = Of("clock jump", MachineFault.ClockJump, machine => machine.ClockReads, "the clock was not read");

    /// <summary>A fault on one node, which has taken effect only if a counter rose while it lasted.</summary>
    internal static Nemesis Of(string name, MachineFault fault, Func<Machine, long> effects, string whyIneffective) => new(name, async (cluster, random) =>
    {
        var machine = cluster.DrawTarget(random).Machine();
        var before = effects(machine.Inner);
        var end = await fault.BeginAsync(machine, random);
        return new BegunFault($"{name} on {machine}", () =>
        {
            end();
            cluster.Faults.Add(name, effects(machine.Inner) > before ? null : whyIneffective);
            return Task.CompletedTask;
        });
    });
}
