using ActorDist.Harness.Processes;
using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Lets any process see and stop a cluster's traffic, through files in the cluster's folder.</summary>
internal static class TrafficFiles
{
    private const string StatusFile = "traffic.json";
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(120);

    /// <summary>The current or last run. Null if there was none.</summary>
    public static TrafficStatus? Read(ClusterHome home)
    {
        var stored = HomeFile.Read<TrafficStatus>(home, StatusFile);
        if (stored is not { State: not "ended" } || IsClaimed(home))
            return stored;

        // Read again, because the run may have written its verdict and ended since the first read.
        var last = HomeFile.Read<TrafficStatus>(home, StatusFile) ?? stored;
        var unfinished = last.Audit with { Verdict = "unknown", Sentence = "The traffic ended before its final audit." };
        return last with { State = "ended", Audit = last.State is "ended" || last.Audit.Verdict is "violated" ? last.Audit : unfinished };
    }

    /// <summary>Ends the run, if there is one, and waits for its verdict. Returns false if it has not ended in time.</summary>
    public static async Task<bool> StopAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (!HasEnded())
            AtomicFile.WriteAllText(StopFile(home), "");
        return await Polling.UntilAsync(_ => Task.FromResult(HasEnded()), StopTimeout, TimeSpan.FromMilliseconds(200), cancellation);

        bool HasEnded() => !IsClaimed(home);
    }

    /// <summary>Excludes other runs until disposed.</summary>
    /// <exception cref="ClusterException">Traffic is already running.</exception>
    public static IDisposable Claim(ClusterHome home)
    {
        FileStream claim;
        try
        {
            claim = new FileStream(LockFile(home), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e)
        {
            throw new ClusterException("Traffic is already running on this cluster. Stop it with: cluster.sh traffic --stop", e);
        }

        File.Delete(StopFile(home));
        return claim;
    }

    public static bool IsStopRequested(ClusterHome home) => File.Exists(StopFile(home));

    public static void Write(ClusterHome home, TrafficStatus status) => HomeFile.Write(home, StatusFile, status);

    private static bool IsClaimed(ClusterHome home)
    {
        try
        {
            File.OpenRead(LockFile(home)).Dispose();
            return false;
        }
        catch (IOException e)
        {
            return e is not (FileNotFoundException or DirectoryNotFoundException);
        }
    }

    private static string LockFile(ClusterHome home) => Path.Combine(home.Folder, "traffic.lock");

    private static string StopFile(ClusterHome home) => Path.Combine(home.Folder, "traffic.stop");
}
