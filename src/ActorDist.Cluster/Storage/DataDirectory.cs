using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using ActorDist.Core.Consensus.OldCopies;
using ActorDist.Management.Files;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// A node's data directory, containing <c>lock</c>, <c>identity</c> and <c>storage/</c>. It is permanently bound to one node name. One
/// process holds the lock, which the operating system releases if that process dies.
/// </summary>
internal sealed partial class DataDirectory : IDisposable
{
    private const int WouldBlockOnLinux = 11;
    private const int WouldBlockOnMac = 35;
    private const int SharingViolationOnWindows = unchecked((int)0x80070020);

    private const string NodeFamily = "node";
    private static readonly byte[] IncarnationKey = "incarnation"u8.ToArray();
    private static readonly byte[] StartKey = "start"u8.ToArray();

    private readonly FileStream _lock;

    private DataDirectory(string path, FileStream @lock, NodeIdentity identity)
    {
        Path = path;
        _lock = @lock;
        Identity = identity;
    }

    /// <summary>The directory, absolute.</summary>
    public string Path { get; }

    /// <summary>The node's identity, with the incarnation already incremented and saved.</summary>
    public NodeIdentity Identity { get; private set; }

    /// <summary>The directory that belongs to <see cref="NodeStorage"/>.</summary>
    public string StoragePath => System.IO.Path.Combine(Path, "storage");

    /// <summary>The recent runs on this directory, including this one. Null before <see cref="CountStart"/>.</summary>
    internal DiskHistory? History { get; private set; }

    /// <summary>Creates the directory if necessary, locks it, closes it to other users, and increments the incarnation.</summary>
    /// <param name="path">The directory.</param>
    /// <param name="nodeName">The configured name: letters, digits, dots, dashes and underscores, at most 64.</param>
    /// <param name="clusterId">The cluster to belong to; null for whichever the directory names. Same characters as a name.</param>
    /// <exception cref="DataDirectoryException"> Another process holds it, it was made for another node or cluster, its identity is damaged
    /// or lost, or it cannot be written. </exception>
    public static DataDirectory Open(string path, string nodeName, string? clusterId = null)
    {
        var directory = System.IO.Path.GetFullPath(path);
        RequireWord("node name", nodeName);
        if (clusterId is not null)
            RequireWord("cluster id", clusterId);

        FileStream? @lock = null;
        try
        {
            DurableFile.CreateDirectory(directory);
            @lock = Lock(directory);
            var identity = RaiseIncarnation(directory, nodeName, clusterId);
            PrivatePath.RestrictChosenFolder(directory, name => name is "storage" or "log" or "backups");
            return new DataDirectory(directory, @lock, identity);
        }
        catch (Exception fault)
        {
            @lock?.Dispose();
            if (fault is IOException or UnauthorizedAccessException)
                throw new DataDirectoryException($"The data directory {directory} cannot be used: {fault.Message}", fault);
            throw;
        }
    }

    /// <summary>Applies the checks of <see cref="Open"/> without creating or changing anything.</summary>
    /// <returns>Whether no node has used the directory yet, and whether a process holds it now.</returns>
    /// <exception cref="DataDirectoryException">It belongs to another node, is damaged, or is not accessible.</exception>
    public static (bool IsNew, bool IsInUse) Inspect(string path, string nodeName)
    {
        try
        {
            if (File.Exists(path))
                throw new IOException("It is a file.");
            var isNew = ReadIdentity(path, nodeName, clusterId: null).Incarnation == 0;
            if (File.Exists(System.IO.Path.Combine(path, "lock")))
                Lock(path).Dispose();
            return (isNew, IsInUse: false);
        }
        catch (DataDirectoryException held) when (held.InnerException is IOException)
        {
            return (IsNew: false, IsInUse: true);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new DataDirectoryException($"The data directory {path} cannot be used: {fault.Message}", fault);
        }
    }

    /// <summary>Renames a data directory that is not in use. The new name is on disk when the call returns.</summary>
    /// <exception cref="IOException">The target exists, is on another file system, or cannot be synced.</exception>
    public static void Move(string from, string to)
    {
        Directory.Move(from, to);
        DurableFile.SyncDirectory(new DirectoryInfo(to).Parent!.FullName);
    }

    /// <summary>Durably binds the directory to a cluster. This also lets a later start detect that the storage was lost.</summary>
    /// <exception cref="DataDirectoryException">The directory belongs to another cluster or cannot be written.</exception>
    public void JoinCluster(string clusterId)
    {
        RequireWord("cluster id", clusterId);
        if (string.Equals(Identity.ClusterId, clusterId, StringComparison.Ordinal))
            return;
        if (Identity.ClusterId is { } known)
            throw new DataDirectoryException($"The data directory {Path} belongs to cluster {known}, not to {clusterId}.");
        Write(Identity with { ClusterId = clusterId });
    }

    /// <summary>
    /// Also records the incarnation in the storage, and continues from the stored count if the identity file was restored from an old copy.
    /// Ballots and dots rely on the incarnation never repeating.
    /// </summary>
    /// <param name="storage">The directory's storage.</param>
    /// <param name="time">The wall clock; null for the system's.</param>
    /// <exception cref="DataDirectoryException">The directory cannot be written.</exception>
    /// <exception cref="StorageFailedException">The storage has failed.</exception>
    public void CountStart(INodeStorage storage, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(storage);
        var family = storage.OpenColumnFamily(NodeFamily);
        var counted = Read(IncarnationKey);
        if (counted >= Identity.Incarnation)
            Write(Identity with { Incarnation = counted + 1 });
        Identity = Identity with { Start = Math.Max((time ?? TimeProvider.System).GetUtcNow().ToUnixTimeMilliseconds(), Read(StartKey) + 1) };
        var runs = new DiskHistoryStore(storage);
        History = runs.WithNewRun(Identity.Incarnation, previous: counted);
        storage.Commit(runs.BatchOf(History)
            .Put(family, IncarnationKey, Bytes(Identity.Incarnation))
            .Put(family, StartKey, Bytes(Identity.Start)));

        long Read(byte[] key) => family.Get(key) is { Length: sizeof(long) } stored ? BinaryPrimitives.ReadInt64BigEndian(stored) : 0;

        static byte[] Bytes(long value)
        {
            var bytes = new byte[sizeof(long)];
            BinaryPrimitives.WriteInt64BigEndian(bytes, value);
            return bytes;
        }
    }

    /// <summary>Releases the lock.</summary>
    public void Dispose() => _lock.Dispose();

    private void Write(NodeIdentity identity)
    {
        try
        {
            DurableFile.Replace(System.IO.Path.Combine(Path, "identity"), Encoding.UTF8.GetBytes(NodeIdentityFormat.Write(identity)));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new DataDirectoryException($"The data directory {Path} cannot be used: {fault.Message}", fault);
        }

        Identity = identity;
    }

    private static FileStream Lock(string directory)
    {
        var path = System.IO.Path.Combine(directory, "lock");
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException held) when (held.HResult is WouldBlockOnLinux or WouldBlockOnMac or SharingViolationOnWindows)
        {
            throw new DataDirectoryException(
                $"The data directory {directory} is in use by another process: stop that node, or give this one a directory of its own.",
                held);
        }
    }

    private static NodeIdentity ReadIdentity(string directory, string nodeName, string? clusterId)
    {
        var path = System.IO.Path.Combine(directory, "identity");
        var stored = File.Exists(path) ? Read(path) : Create(directory, nodeName);
        if (!string.Equals(stored.Name, nodeName, StringComparison.Ordinal))
        {
            throw new DataDirectoryException(
                $"The data directory {directory} belongs to node {stored.Name}, not to {nodeName}: start it under its own name, or give "
                + $"{nodeName} another directory.");
        }
        if (stored.ClusterId is { } known && clusterId is not null && !string.Equals(known, clusterId, StringComparison.Ordinal))
        {
            throw new DataDirectoryException(
                $"The data directory {directory} belongs to cluster {known}, not to {clusterId}: give node {nodeName} another directory.");
        }

        return stored;
    }

    private static NodeIdentity RaiseIncarnation(string directory, string nodeName, string? clusterId)
    {
        var (path, stored) = (System.IO.Path.Combine(directory, "identity"), ReadIdentity(directory, nodeName, clusterId));
        var raised = stored with { Incarnation = stored.Incarnation + 1, ClusterId = stored.ClusterId ?? clusterId };
        DurableFile.Replace(path, Encoding.UTF8.GetBytes(NodeIdentityFormat.Write(raised)));
        return raised;
    }

    private static NodeIdentity Read(string path)
    {
        try
        {
            return NodeIdentityFormat.Parse(File.ReadAllText(path));
        }
        catch (FormatException damage)
        {
            throw new DataDirectoryException(
                $"The identity file {path} is damaged, {damage.Message}: {DiskAdvice.StartEmpty}.",
                damage);
        }
    }

    private static NodeIdentity Create(string directory, string nodeName)
    {
        // Do not give existing data a new disk ID. Its stored promises would be attributed to a replica that never made them.
        if (Directory.Exists(System.IO.Path.Combine(directory, "storage")))
        {
            throw new DataDirectoryException(
                $"The data directory {directory} has a storage but no identity file: {DiskAdvice.StartEmpty}.");
        }
        return new NodeIdentity(nodeName, DiskId.Create(), Incarnation: 0, ClusterId: null);
    }

    private static void RequireWord(string what, string value)
    {
        if (!Word().IsMatch(value))
        {
            throw new DataDirectoryException(
                $"'{value}' is no {what}: 1 to 64 letters, digits, dots, dashes or underscores are allowed.");
        }
    }

    [GeneratedRegex(@"\A[A-Za-z0-9._-]{1,64}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 100)]
    private static partial Regex Word();
}
