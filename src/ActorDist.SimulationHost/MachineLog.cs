using System.Text;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.SimulationHost;

/// <summary>The console of all simulated machines: one file, with the virtual time and the machine before each line.</summary>
internal sealed class MachineLog(string path) : TextWriter
{
    private readonly StreamWriter _file = new(path) { AutoFlush = true };
    private readonly StringBuilder _line = new();
    private readonly Dictionary<string, string> _lastLines = new(StringComparer.Ordinal);

    public override Encoding Encoding => Encoding.UTF8;

    public string LastLineOf(string machine) => _lastLines.GetValueOrDefault(machine, "");

    public override void Write(char value)
    {
        if (value != '\n')
        {
            _line.Append(value);
            return;
        }

        _lastLines[Machine.Current.Name] = _line.ToString();
        _file.WriteLine($"{Scheduler.Now.TotalSeconds,8:0.000} {Machine.Current.Name} {_line}");
        _line.Clear();
    }
}
