using System.Text;

namespace ActorDist.Simulation.Scheduling;

/// <summary>A hash of the time and process of every step, and of every byte that the network delivered.</summary>
internal static class Trace
{
    private const ulong FnvPrime = 1099511628211;

    private static ulong State;
    private static ulong StepState;

    /// <summary>Receives a line for each step and packet. Compare two such files to find where two runs diverge.</summary>
    public static TextWriter? Log { get; set; }

    public static string Hash => $"{State:x16}";

    /// <summary>Leaves out the bytes, which vary if a native library such as OpenSSL draws random numbers.</summary>
    public static string StepHash => $"{StepState:x16}";

    public static void Step(TimeSpan time, SimulatedProcess process, object work)
    {
        State = SplitMix.Mix(SplitMix.Mix(State ^ (ulong)time.Ticks) + (ulong)process.Id);
        StepState = SplitMix.Mix(SplitMix.Mix(StepState ^ (ulong)time.Ticks) + (ulong)process.Id);
        Log?.WriteLine($"{time} {process.Name} {work.GetType()}");
    }

    public static void Packet(int from, int to, byte[] bytes)
    {
        var state = State;
        foreach (var value in bytes)
            state = (state ^ value) * FnvPrime;
        State = state;
        Log?.WriteLine($"  {from}>{to} {Encoding.Latin1.GetString(bytes).ReplaceLineEndings(" ")}");
    }
}
