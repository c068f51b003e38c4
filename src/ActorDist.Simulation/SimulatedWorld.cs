using System.Reflection;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation;

/// <summary>The simulation that the calling scenario runs in.</summary>
public static class SimulatedWorld
{
    /// <summary>Whether the calling code runs in a simulation.</summary>
    public static bool IsActive { get; internal set; }

    /// <summary>The seed of this run, or 0 outside a simulation.</summary>
    public static int Seed { get; internal set; }

    /// <summary>Lets the test and all machines share the static fields of a type, such as a fake database. Call it before they start.</summary>
    public static void ShareStatics(Type type)
    {
        ArgumentNullException.ThrowIfNull(type);
        Statics.Shared.Add(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
    }

    /// <summary>Shares the static fields of a whole assembly, such as the wrapper of a native library.</summary>
    public static void ShareStatics(Assembly assembly) => Statics.Shared.Add(assembly);

    /// <summary>Injects one fault after another on random machines. All faults have ended when the task completes.</summary>
    /// <param name="time">The virtual time to go on for.</param>
    /// <param name="interval">The mean duration of a fault, and of the pause between two.</param>
    /// <param name="machines">The machines to choose from. One whose program exits meanwhile is restarted after 2 s.</param>
    /// <param name="faults">The default is <see cref="MachineFault.Kill"/>, power loss, pause and partition.</param>
    public static async Task BreakAtRandomAsync(TimeSpan time, TimeSpan interval, IReadOnlyList<SimulatedMachine> machines, params MachineFault[] faults)
    {
        RequireActive();
        ArgumentOutOfRangeException.ThrowIfZero(machines.Count, nameof(machines));
        ArgumentOutOfRangeException.ThrowIfLessThan(interval, TimeSpan.FromMilliseconds(1));
        ArgumentOutOfRangeException.ThrowIfLessThan(time, 2 * interval);
        faults = faults is [] ? [MachineFault.Kill, MachineFault.PowerLoss, MachineFault.Pause, MachineFault.Partition] : faults;
        var (random, deadline) = (new Random(Random.Shared.Next()), Scheduler.Now + time);
        using var supervisor = new MachineSupervisor(machines);
        while (await WaitAsync())
        {
            var (machine, fault, own) = (machines[random.Next(machines.Count)], faults[random.Next(faults.Length)], new Random(random.Next()));
            machine.Restart();
            supervisor.Hold(machine);
            var end = RandomFaults.MayInject() ? await fault.BeginAsync(machine, own) : null;
            await WaitAsync();
            end?.Invoke();
            supervisor.Release(machine);
        }

        async Task<bool> WaitAsync()
        {
            var (wait, left) = (2 * random.NextDouble() * interval, deadline - Scheduler.Now);
            if (left > TimeSpan.Zero)
                await Task.Delay(wait < left ? wait : left);
            return wait < left;
        }
    }

    internal static void RequireActive()
    {
        if (!IsActive)
            throw new InvalidOperationException("This requires a simulation. Use SimulationRunner.RunAsync or [SimulatedFact].");
    }
}
