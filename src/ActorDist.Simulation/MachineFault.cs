using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Running;

namespace ActorDist.Simulation;

/// <summary>A kind of fault for <see cref="SimulatedWorld.BreakAtRandomAsync"/>.</summary>
/// <param name="begin">Injects it on a running machine, and returns the action that ends it.</param>
public sealed class MachineFault(Func<SimulatedMachine, Random, Task<Action>> begin)
{
    /// <summary>Kills the program and restarts it later. Two of three kills come just after the test has got a reply.</summary>
    public static MachineFault Kill { get; } = Crash(machine => machine.Kill());

    /// <summary>Like <see cref="Kill"/>, but unsynced writes are lost too.</summary>
    public static MachineFault PowerLoss { get; } = Crash(machine => machine.LosePower());

    /// <summary>Pauses the program.</summary>
    public static MachineFault Pause { get; } = Lasting((machine, _) => machine.Pause());

    /// <summary>Partitions the machine from all others.</summary>
    public static MachineFault Partition { get; } = Lasting((machine, _) => machine.PartitionFrom(Network.Machines));

    /// <summary>Each sync takes up to 2 s.</summary>
    public static MachineFault SlowDisk { get; } = Lasting((machine, random) => machine.SlowDisk(TimeSpan.FromMilliseconds(random.Next(50, 2000))));

    /// <summary>Writes that grow a file fail.</summary>
    public static MachineFault FullDisk { get; } = Lasting((machine, _) => machine.FillDisk());

    /// <summary>The wall clock jumps forward or back by 1 s to 1 h.</summary>
    public static MachineFault ClockJump { get; } = Lasting((machine, random) =>
        machine.ShiftClock(TimeSpan.FromSeconds(Math.Pow(3600, random.NextDouble())) * (random.Next(2) == 0 ? 1 : -1)));

    internal Task<Action> BeginAsync(SimulatedMachine machine, Random random) => begin(machine, random);

    private static MachineFault Lasting(Func<SimulatedMachine, Random, IDisposable> inject) =>
        new((machine, random) => Task.FromResult<Action>(inject(machine, random).Dispose));

    private static MachineFault Crash(Action<SimulatedMachine> crash) => new(async (machine, _) =>
    {
        await RandomFaults.AimAsync();
        crash(machine);
        return machine.Restart;
    });
}
