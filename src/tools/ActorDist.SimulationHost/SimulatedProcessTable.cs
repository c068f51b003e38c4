using ActorDist.Node;
using ActorDist.Simulation;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Runs each node that a test starts on a simulated machine instead of in a real process.</summary>
internal sealed class SimulatedProcessTable : ProcessTable
{
    private const int Killed = 128 + (int)Signal.Kill;

    private readonly Dictionary<string, Machine> _machines = new(StringComparer.Ordinal);
    private readonly Dictionary<ProcessIdentity, Entry> _processes = [];

    public override (ProcessIdentity? Identity, Func<int> ExitCode) Start(string executable, string[] arguments, string outputFile)
    {
        if (Path.GetFileName(executable) is not "actordist")
            throw new NotSupportedException($"Only nodes can be started in a simulated test, not {executable}.");
        var data = ValueOf("--data");
        if (!_machines.TryGetValue(data, out var machine))
            _machines[data] = machine = new Machine($"{ValueOf("--name")}@{ValueOf("--port")}");
        // The data folder is a link to the simulated disk. A test that deletes it wipes the disk.
        if (Directory.Exists(data))
            Directory.Delete(data);
        else
            machine.Disk.Wipe();

        var (identity, entry) = (new ProcessIdentity(int.MaxValue, _processes.Count), new Entry(machine));
        _processes[identity] = entry;
        var command = NodeCommand.Create((options, _) => Node.Hosting.NodeProcess.RunAsync(options with { Data = machine.Disk.Root }, entry.Terminate.Token));
        machine.Start(async () =>
        {
            var differences = SimulatedNode.Differences.SelectMany(setting => (string[])["--set", setting]);
            var returned = await NodeCommand.InvokeAsync(command, [.. arguments, .. differences]);

            // Unix reports only the low byte of an exit code, so -1 becomes 255.
            entry.ExitCode = returned & byte.MaxValue;
        });
        Directory.CreateSymbolicLink(data, machine.Disk.Root);
        return (identity, () => entry.ExitCode!.Value);

        string ValueOf(string option) => arguments[Array.IndexOf(arguments, option) + 1];
    }

    public override char? StateOf(ProcessIdentity process) => _processes[process] switch
    {
        { ExitCode: not null } => null,
        { Resume: not null } => 'T',
        _ => 'R',
    };

    public override bool Send(ProcessIdentity process, Signal signal)
    {
        var entry = _processes[process];
        switch (signal)
        {
            case Signal.Kill:
                entry.Machine.Kill();
                entry.ExitCode = Killed;
                break;
            case Signal.Terminate:
                entry.Machine.Signal(entry.Terminate.Cancel);
                break;
            case Signal.Stop:
                entry.Resume ??= entry.Machine.Pause();
                break;
            case Signal.Continue:
                entry.Resume?.Invoke();
                entry.Resume = null;
                break;
        }

        return true;
    }

    public override void DelaySyncs(ProcessIdentity process, TimeSpan delay) => _processes[process].Machine.Disk.SyncDelay = delay;

    public override void SetDiskFull(ProcessIdentity process, bool isFull) => _processes[process].Machine.Disk.Fillers = isFull ? 1 : 0;

    private sealed record Entry(Machine Machine)
    {
        public CancellationTokenSource Terminate { get; } = new();

        public Action? Resume { get; set; }

        public int? ExitCode { get; set; }
    }
}
