using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Running;

/// <summary>Restarts programs that exit during random faults, as systemd would. Disposing it reports the downtime.</summary>
internal sealed class MachineSupervisor : IDisposable
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);

    private readonly SimulatedProcess _scenario = Scheduler.Current;
    private readonly List<(SimulatedMachine Machine, TimeSpan EarlierDowntime)> _machines;
    private readonly List<SimulatedMachine> _exited = [];
    private SimulatedMachine? _held;

    public MachineSupervisor(IEnumerable<SimulatedMachine> machines)
    {
        _machines = [.. machines.Distinct().Select(machine => (machine, machine.Inner.Downtime))];
        foreach (var (machine, _) in _machines)
            machine.Inner.Exited = _ => RestartLater(machine);
    }

    /// <summary>Delays a machine's restart until its fault has ended, because the fault may stop it on purpose.</summary>
    public void Hold(SimulatedMachine machine) => _held = machine;

    public void Release(SimulatedMachine machine)
    {
        _held = null;
        Restart(machine);
    }

    public void Dispose()
    {
        foreach (var (machine, _) in _machines)
            machine.Inner.Exited = null;
        foreach (var machine in _exited.ToList())
            Restart(machine);
        var downtimes = _machines.Select(each => $"{each.Machine} {(each.Machine.Inner.Downtime - each.EarlierDowntime).TotalSeconds:0} s");
        ScenarioRun.Notes.Add($"Downtime during random faults: {string.Join(", ", downtimes)}.");
    }

    private void RestartLater(SimulatedMachine machine)
    {
        _exited.Add(machine);
        Scheduler.After(RestartDelay, _scenario, new Action(() => Restart(machine)));
    }

    private void Restart(SimulatedMachine machine)
    {
        if (machine != _held && _exited.Remove(machine))
            machine.Restart();
    }
}
