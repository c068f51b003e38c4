using ActorDist.Core;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Processes;

/// <summary>A fault that affects a node's whole process.</summary>
public abstract record ProcessFault
{
    private ProcessFault()
    {
    }

    /// <summary>The fault's name: <c>kill</c> or <c>pause</c>.</summary>
    public abstract string Name { get; }

    /// <summary>The longest pause.</summary>
    public static TimeSpan MaxPause { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Kills the process with SIGKILL.</summary>
    public sealed record Kill : ProcessFault
    {
        /// <inheritdoc/>
        public override string Name => "kill";
    }

    /// <summary>Pauses the process with SIGSTOP, and resumes it after the given time.</summary>
    public sealed record Pause(TimeSpan Time) : ProcessFault
    {
        /// <inheritdoc/>
        public override string Name => "pause";
    }

    /// <summary>Parses a process fault.</summary>
    /// <param name="name">The fault's name.</param>
    /// <param name="time">The duration of a pause, or null for a kill.</param>
    /// <exception cref="FaultRefusedException">The name or the duration is invalid.</exception>
    public static ProcessFault Of(string name, string? time) => (name, time) switch
    {
        ("kill", null) => new Kill(),
        ("pause", { } text) when DurationText.TryParse(text, out var pause) && pause > TimeSpan.Zero && pause <= MaxPause => new Pause(pause),
        ("kill", _) => throw new FaultRefusedException("kill does not take a duration"),
        ("pause", _) => throw new FaultRefusedException($"a pause needs a time up to {DurationText.Format(MaxPause)}, such as 5s; it is '{time}'"),
        _ => throw new FaultRefusedException($"the process fault must be kill or pause; it is '{name}'"),
    };

    /// <inheritdoc/>
    public override string ToString() => this is Pause pause ? $"pause {DurationText.Format(pause.Time)}" : Name;
}
