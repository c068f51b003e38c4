using System.Data.Common;
using ActorDist.Harness.Applications;
using ActorDist.Simulation;
using Akka.Configuration;

namespace ActorDist.AppTest.Simulation;

/// <summary>
/// Decides which persistence plugins the simulated database stands in for. One that keeps its data on its node must stay, because a shared
/// database would repair the very mistake that loses a moved entity.
/// </summary>
internal static class SharedPlugins
{
    private static readonly string[] Local = ["inmem", "local", "no-snapshot-store", "proxy"];

    public static bool Includes(string path, Config? settings)
    {
        if (Local.Contains(path.Split('.')[^1], StringComparer.Ordinal))
            return false;

        var plugin = $"{settings?.GetString("class")} {settings?.GetString("provider-name")}";
        if (plugin.Contains("Memory", StringComparison.Ordinal) || plugin.Contains("LocalSnapshotStore", StringComparison.Ordinal))
            return false;
        return !plugin.Contains("sqlite", StringComparison.OrdinalIgnoreCase) || IsSharedFile(settings!.GetString("connection-string", ""));
    }

    /// <summary>Each node has its own working directory, and its own folders below the simulator's.</summary>
    private static bool IsSharedFile(string connection)
    {
        var parts = new DbConnectionStringBuilder { ConnectionString = connection };
        var file = parts.Values.Cast<string>().FirstOrDefault(Path.IsPathRooted);
        if (file is null)
            return false;

        var isSimulated = file.StartsWith(Simulator.WorkingDirectory, StringComparison.Ordinal);
        return !isSimulated || file.StartsWith($"{Simulator.WorkingDirectory}/{AppSpec.SharedFolder}/", StringComparison.Ordinal);
    }
}
