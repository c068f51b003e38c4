using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers;

/// <summary>A server process whose CPU time and memory a benchmark measures.</summary>
internal interface IMeasuredProcess
{
    /// <summary>Its name.</summary>
    string Name { get; }

    /// <summary>The current process ID.</summary>
    int Pid { get; }

    /// <summary>Its CPU time since it started.</summary>
    TimeSpan CpuTime() => MemberCpu.Of(Name, Pid);
}
