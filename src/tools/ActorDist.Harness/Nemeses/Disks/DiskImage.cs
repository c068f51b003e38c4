using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// A file system image mounted over a node's data directory in a private mount namespace. The kernel unmounts it when the node exits, even
/// if the lab crashes.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="type">The file system.</param>
/// <param name="options">The mount options.</param>
/// <param name="room">The minimum free space, in bytes.</param>
internal sealed class DiskImage(NodeProcess node, string type, string options, long room)
{
    private const string Filler = "filler";
    private const string Unsynced = "unsynced";
    private const int Chunk = 1024 * 1024;
    private const long MiB = 1024 * 1024;

    /// <summary>FS_IOC_SHUTDOWN, and its flag for a shutdown that writes nothing more, not even the journal.</summary>
    private const nuint ShutDown = 0x8004587D;
    private const uint NothingMore = 2;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private string File => Path.Combine(Path.GetDirectoryName(node.DataFolder)!, "disk.img");

    private string Part => File + ".part";

    /// <summary>Returns why this machine cannot mount images, or null if it can.</summary>
    public static string? Lack(Machine machine) => machine.LacksRights
        ?? machine.LacksTool(("unshare", "util-linux"), ("losetup", "mount"), ("mke2fs", "e2fsprogs"))
        ?? (machine.Exists("/dev/loop-control") ? null : "the kernel has no loop devices");

    /// <summary>
    /// A small image for disk-full tests. It uses ext2, which does not preallocate, so writes fail as soon as it is full.
    /// </summary>
    public static DiskImage Small(NodeProcess node) => new(node, "ext2", "loop", 48 * MiB);

    /// <summary>A journaled image for power-loss tests. Its commit interval outlasts the fault.</summary>
    public static DiskImage Journaled(NodeProcess node) => new(node, "ext4", "loop,commit=600,noauto_da_alloc", 1024 * MiB);

    /// <summary>A wrapper command that mounts the image and then execs the node.</summary>
    public IReadOnlyList<string> Through =>
        ["unshare", "--mount", "--propagation", "private", "sh", "-c", $"mount -o {options} \"$0\" \"$1\" && shift && exec \"$@\"", File, node.DataFolder];

    /// <summary>The disk as the node's process sees it.</summary>
    private string Seen => $"/proc/{node.Identity!.Value.Pid}/root{node.DataFolder}";

    /// <summary>
    /// Moves a stopped node's data into a new image. The data directory is emptied, so that the node can never start from the outdated
    /// copy.
    /// </summary>
    /// <exception cref="ClusterException">The image could not be created.</exception>
    public async Task MakeAsync(CancellationToken cancellation)
    {
        var used = new DirectoryInfo(node.DataFolder).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
        var kibibytes = ((2 * used) + room) / 1024;
        // Build under a temporary name, so that an interrupted fault cannot restore a partial image.
        await Tool.RunAsync(
            cancellation, "mke2fs", "-q", "-F", "-t", type, "-m", "0", "-d", node.DataFolder, Part, kibibytes.ToString(CultureInfo.InvariantCulture));
        System.IO.File.Move(Part, File);
        Directory.Delete(node.DataFolder, recursive: true);
        Directory.CreateDirectory(node.DataFolder);
    }

    /// <summary>Uses up all free space while the node runs.</summary>
    /// <returns>The operating system's error for the last one-byte write.</returns>
    public string Fill()
    {
        using var filler = new FileStream(Path.Combine(Seen, Filler), FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        for (var chunk = new byte[Chunk]; ;)
        {
            try
            {
                filler.Write(chunk);
            }
            catch (IOException e) when (chunk.Length == 1)
            {
                return e.Message;
            }
            catch (IOException)
            {
                chunk = new byte[chunk.Length / 2];
            }
        }
    }

    /// <summary>Frees the space again while the node runs.</summary>
    public void MakeRoom() => System.IO.File.Delete(Path.Combine(Seen, Filler));

    /// <summary>
    /// Simulates a power loss by shutting the file system down without flushing. The node must be paused. An unsynced canary file later
    /// proves that data was lost.
    /// </summary>
    /// <exception cref="ClusterException">The shutdown failed.</exception>
    public void LosePower()
    {
        using var written = System.IO.File.OpenHandle(Path.Combine(Seen, Unsynced), FileMode.CreateNew, FileAccess.Write);
        RandomAccess.Write(written, new byte[Chunk], fileOffset: 0);
        var how = NothingMore;
        if (Control(written, ShutDown, ref how) != 0)
            throw new ClusterException(
                $"Cannot simulate a power loss on {File}: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}");
    }

    /// <summary>Copies the image's contents back to the data directory and deletes the image. The node must be stopped.</summary>
    /// <exception cref="ClusterException">The image could not be read, or the canary file survived the power loss.</exception>
    public async Task GiveBackAsync(CancellationToken cancellation)
    {
        if (!System.IO.File.Exists(File))
            return;
        // The kernel may take a moment to unmount it after the process has ended.
        if (!await Polling.UntilAsync(async token => (await Tool.RunAsync(token, "losetup", "-j", File)).Length == 0, Patience, Interval, cancellation))
            throw new ClusterException($"{File} is still mounted");
        var (mount, kept) = (node.DataFolder + ".mount", node.DataFolder + ".kept");
        Directory.CreateDirectory(mount);
        Directory.CreateDirectory(kept);
        await Tool.RunAsync(
            cancellation, "unshare", "--mount", "--propagation", "private", "sh", "-c",
            $"mount -o loop \"$0\" \"$1\" && rm -rf \"$1/{Filler}\" \"$1/lost+found\" && cp -a \"$1/.\" \"$2\"", File, mount, kept);
        Directory.Delete(node.DataFolder, recursive: true);
        Directory.Move(kept, node.DataFolder);
        Directory.Delete(mount);
        System.IO.File.Delete(File);
        if (System.IO.File.Exists(Path.Combine(node.DataFolder, Unsynced)))
            throw new ClusterException($"unsynced data of {node.Name} survived the power loss");
    }

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(SafeFileHandle file, nuint request, ref uint argument);
}
