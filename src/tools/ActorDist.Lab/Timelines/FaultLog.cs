using ActorDist.Harness.Processes;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Timelines;

/// <summary>The last faults and repairs that the user made, in the cluster's folder. Every terminal and the dashboard read them.</summary>
internal static class FaultLog
{
    private const int Kept = 200;

    /// <summary>Call just before the action, while holding the home's lock.</summary>
    public static FaultRecord Append(ClusterHome home, string action, params string[] nodes)
    {
        var earlier = Read(home).TakeLast(Kept - 1);
        var fault = new FaultRecord(DateTimeOffset.UtcNow, action, nodes);
        HomeFile.Write(home, "faults.json", earlier.Append(fault).ToArray());
        return fault;
    }

    public static IReadOnlyList<FaultRecord> Read(ClusterHome home) => HomeFile.Read<FaultRecord[]>(home, "faults.json") ?? [];
}
