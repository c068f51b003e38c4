using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Each node keeps its own link faults. A paused one cannot be told to heal them, so it is told when it resumes.</summary>
internal static class PausedProcess
{
    public static async Task ResumeAsync(ClusterHome home, OwnedProcess process, CancellationToken cancellation)
    {
        await process.ResumeAsync(cancellation);
        if (process is not NodeProcess node || !MissedHeal(FaultLog.Read(home), node.Name))
            return;

        try
        {
            await new FaultSwitchLinks(() => [node]).HealAsync(cancellation);
        }
        catch (ClusterException e)
        {
            // The resume has succeeded. A node that was downed during its pause is now restarting.
            await Console.Error.WriteLineAsync($"note: {e.Message}");
        }
    }

    private static bool MissedHeal(IReadOnlyList<FaultRecord> log, string node)
    {
        var pause = log.LastOrDefault(fault => fault.Action is "pause" && fault.Nodes.Contains(node, StringComparer.Ordinal));
        return log.Any(fault => fault.Action is "heal" && fault.At > pause?.At);
    }
}
