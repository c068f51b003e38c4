using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Disks;

/// <summary>
/// A machine's disk: a real folder, and a record of the writes that a power loss may take. Creating, renaming and deleting files are
/// durable at once, and so are the writes of native libraries, which the simulator cannot see.
/// </summary>
internal sealed class Disk(string name)
{
    public const long Size = 100L << 30;

    private static readonly TimeSpan LeastSyncTime = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan MostSyncTime = TimeSpan.FromMilliseconds(4);
    private static int Mounts;

    private readonly Dictionary<string, UnsyncedFile> _unsynced = new(StringComparer.Ordinal);
    private readonly List<(string Path, string Target)> _folders = [];

    /// <summary>The folder, which changes with each process. The path is the same in every run, as programs may send it to each other.</summary>
    public string Root { get; private set; } = "";

    /// <summary>Added to the time of each sync.</summary>
    public TimeSpan SyncDelay { get; set; }

    /// <summary>Reports no free space, and rejects writes that would grow a file.</summary>
    public bool IsFull => Fillers > 0;

    /// <summary>The number of overlapping faults that fill it.</summary>
    public int Fillers { get; set; }

    /// <summary>Reports syncs as done without making anything durable.</summary>
    public bool IgnoresSyncs { get; set; }

    /// <summary>Syncs so far.</summary>
    public long Syncs { get; private set; }

    /// <summary>How often a program was told that the disk is full.</summary>
    public long FullReports { get; set; }

    /// <summary>Puts a folder outside <see cref="Root"/> on this disk. If it is a symbolic link, pass its target too.</summary>
    public void Mount(string folder, string? target = null) => _folders.Add(($"{folder}/", $"{target ?? folder}/"));

    /// <summary>Moves the files to a new folder, away from the locks, descriptors and native threads of a killed process.</summary>
    public void Remount()
    {
        var (old, detached) = (Root, $"{Root}.old");
        Root = $"{Simulator.WorkingDirectory}/{name}-{++Mounts}";
        Directory.CreateDirectory(Root);
        if (!Directory.Exists(old))
            return;

        // Rename the folder before copying it, so that a leftover native thread cannot open new files. Repeat the copy until its open files
        // stop changing.
        Directory.Move(old, detached);
        do
            Folders.Copy(detached, Root);
        while (BytesIn(detached) != BytesIn(Root));
        Directory.Delete(detached, recursive: true);

        static long BytesIn(string folder) => new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
    }

    /// <summary>Replaces the disk of a machine that is not running with an empty one.</summary>
    public void Wipe()
    {
        Remount();
        Directory.Delete(Root, recursive: true);
        _unsynced.Clear();
    }

    /// <summary>Makes all writes durable, as the kernel does after a while.</summary>
    public void WriteBack() => _unsynced.Clear();

    public int LoseUnsyncedWrites()
    {
        // Each file has its own random sequence, so that the size of one, such as a log with stack traces, cannot affect the others.
        var seed = Scheduler.Random.Next();
        var lost = _unsynced.Where(file => File.Exists(PathOf(file.Key))).ToList()
            .Sum(file => file.Value.Lose(PathOf(file.Key), new SplitMix(seed + (ulong)StringComparer.Ordinal.GetHashCode(file.Key))));
        _unsynced.Clear();
        return lost;
    }

    public void BeforeWrite(string? path, long offset, int length)
    {
        if (KeyOf(path) is not { } key || new FileInfo(path!) is not { Exists: true } file)
            return;
        if (offset + length > file.Length)
            RequireSpace(path!);
        if (!_unsynced.TryGetValue(key, out var unsynced))
            _unsynced[key] = unsynced = new UnsyncedFile(file.Length);
        unsynced.BeforeWrite(path!, offset, length);
    }

    public void BeforeCopy(string to, long length)
    {
        if (KeyOf(to) is not { } key)
            return;
        RequireSpace(to);
        (_unsynced[key] = new UnsyncedFile(syncedLength: 0)).BeforeWrite(to, offset: 0, checked((int)length));
    }

    public void Sync(string? path)
    {
        Syncs++;

        // Sync the file on every disk, because a test can give several machines the same file.
        var syncs = Network.Machines.Select(machine => machine.Disk).Union([this]).Select(disk => disk.BeginSync(path)).ToList();
        Scheduler.Block(on: null, SyncDelay + Scheduler.Random.Between(LeastSyncTime, MostSyncTime));
        if (!IgnoresSyncs)
            syncs.ForEach(complete => complete?.Invoke());
    }

    public void Rename(string from, string to)
    {
        Forget(to);
        if (Forget(from) is { } unsynced && KeyOf(to) is { } key)
            _unsynced[key] = unsynced;
    }

    public void RenameFolder(string from, string to)
    {
        if (Path.Exists(to) || KeyOf($"{from.TrimEnd('/')}/") is not { } folder)
            return;
        foreach (var key in _unsynced.Keys.Where(key => key.StartsWith(folder, StringComparison.Ordinal)).ToList())
            Rename(PathOf(key), Path.Combine(to, key[folder.Length..]));
    }

    public UnsyncedFile? Forget(string? path) => KeyOf(path) is { } key && _unsynced.Remove(key, out var unsynced) ? unsynced : null;

    private Action? BeginSync(string? path)
    {
        if (KeyOf(path) is not { } key || !_unsynced.TryGetValue(key, out var unsynced) || new FileInfo(path!) is not { Exists: true } file)
            return null;
        var complete = unsynced.BeginSync(file.Length);
        return () =>
        {
            complete();
            if (_unsynced.GetValueOrDefault(key) is { IsDurable: true })
                _unsynced.Remove(key);
        };
    }

    private void RequireSpace(string path)
    {
        if (!IsFull)
            return;
        FullReports++;
        throw new IOException($"No space left on device : '{path}'", hresult: 28);
    }

    private string PathOf(string key) => key.StartsWith(Simulator.WorkingDirectory, StringComparison.Ordinal) ? key : Root + key;

    /// <summary>A name for a file that survives a restart, or null if the file is not on this disk.</summary>
    private string? KeyOf(string? path) => path is null ? null
        : path.StartsWith($"{Root}/", StringComparison.Ordinal) ? path[Root.Length..]
        : _folders.FindLast(each => path.StartsWith(each.Path, StringComparison.Ordinal)) is ({ } folder, var target) ? target + path[folder.Length..]
        : null;
}
