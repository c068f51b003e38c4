using System.Text;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation;

/// <summary>The console of all simulated machines: one file, with the virtual time and the machine before each line.</summary>
internal sealed class MachineLog(string folder) : TextWriter
{
    public const string FileName = "nodes.log";

    private readonly StreamWriter _file = new(Path.Combine(folder, FileName)) { AutoFlush = true };
    private readonly StringBuilder _line = new();
    private readonly Dictionary<string, string> _lastLines = new(StringComparer.Ordinal);

    public override Encoding Encoding => Encoding.UTF8;

    /// <summary>Sees each line of a machine.</summary>
    public Action<Machine, string>? Written { get; set; }

    /// <summary>Redirects the console to a folder, and the trace too if ACTORDIST_SIMULATION_TRACE is 1.</summary>
    public static MachineLog Capture(string folder)
    {
        var log = new MachineLog(folder);
        Console.SetOut(log);
        Console.SetError(log);
        Console.SetIn(new NoInput());
        if (Environment.GetEnvironmentVariable("ACTORDIST_SIMULATION_TRACE") is "1")
            Trace.Log = new StreamWriter(Path.Combine(folder, "trace.log"));
        return log;
    }

    public string LastLineOf(string machine) => _lastLines.GetValueOrDefault(machine, "");

    public override void Write(char value)
    {
        if (value != '\n')
        {
            _line.Append(value);
            return;
        }

        var machine = Scheduler.Steps == 0 ? "simulator" : Machine.Current.Name;
        _lastLines[machine] = _line.ToString();
        _file.WriteLine($"{Scheduler.Now.TotalSeconds,8:0.000} {machine} {_line}");
        _line.Clear();
        if (Scheduler.IsSimulatedThread)
            Written?.Invoke(Machine.Current, _lastLines[machine]);
    }

    /// <summary>Blocks for ever, as programs often call Console.ReadLine to keep running.</summary>
    private sealed class NoInput : TextReader
    {
        public override int Read()
        {
            // Monitor.Wait releases the console's lock on its reader, so that other machines can read too.
            Monitor.Wait(Console.In);
            return -1;
        }
    }
}
