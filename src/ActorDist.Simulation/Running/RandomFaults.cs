using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Running;

/// <summary>Numbers the random faults of a run, so that a rerun can leave some out, and times crashes.</summary>
internal static class RandomFaults
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);
    private static TaskCompletionSource? NextReply;

    /// <summary>The numbers of the faults to inject, from 1. Null means all.</summary>
    public static IReadOnlyList<int>? Selected { get; set; }

    public static int Drawn { get; private set; }

    public static bool MayInject()
    {
        Drawn++;
        return Selected?.Contains(Drawn) ?? true;
    }

    /// <summary>The test has received data, or has recorded a successful operation.</summary>
    public static void Replied() => Interlocked.Exchange(ref NextReply, null)?.SetResult();

    /// <summary>
    /// Usually waits for the next reply. Work that a node has acknowledged but not finished lasts milliseconds, so a crash at a uniformly
    /// random time would almost never hit it.
    /// </summary>
    public static Task AimAsync() => Scheduler.Random.OneIn(3)
        ? Task.CompletedTask
        : Task.WhenAny((NextReply ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task, Task.Delay(ReplyTimeout));
}
