using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>A copy of an open storage's files, as a kill would leave them.</summary>
internal static class CrashImage
{
    /// <summary>Copies an idle storage and its synced mark. Retries if background work changes a file during the copy.</summary>
    public static void Take(string storage, string copy)
    {
        Assert.True(SpinWait.SpinUntil(() => TryTake(storage, copy), StorageCalls.Deadline), "the storage's files never stood still");
        Copy(storage + ".synced", copy + ".synced");
    }

    private static bool TryTake(string storage, string copy)
    {
        if (Directory.Exists(copy))
            Directory.Delete(copy, recursive: true);
        Directory.CreateDirectory(copy);
        try
        {
            var before = Listing(storage);
            foreach (var (name, _) in before)
                Copy(Path.Combine(storage, name), Path.Combine(copy, name));
            return before.SequenceEqual(Listing(storage));
        }
        catch (FileNotFoundException)
        {
            return false;
        }
    }

    private static List<(string Name, long Length)> Listing(string storage) =>
        [.. new DirectoryInfo(storage).GetFiles().Select(file => (file.Name, file.Length)).Order()];

    private static void Copy(string from, string to)
    {
        using var source = new FileStream(from, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var target = File.Create(to);
        source.CopyTo(target);
    }
}
