using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using ActorDist.Testbed.Processes;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Lab.Nemeses.Disks;

/// <summary>
/// A disk of a node's own: a file with a file system in it, mounted over the node's data folder where only the node's process sees it. The
/// kernel unmounts it when that process ends, whatever becomes of the laboratory.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="type">The file system.</param>
/// <param name="options">How it is mounted.</param>
/// <param name="room">How much it has free at least, in bytes.</param>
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

    /// <summary>What is missing on a machine where none can be made; null where nothing is.</summary>
    public static string? Lack(Machine machine) => machine.LacksRights
        ?? machine.LacksTool(("unshare", "util-linux"), ("losetup", "mount"), ("mke2fs", "e2fsprogs"))
        ?? (machine.Exists("/dev/loop-control") ? null : "the kernel has no loop devices");

    /// <summary>One with little room, which can be filled: ext2 sets nothing aside for a file before it is written, so a full disk is full at once.</summary>
    public static DiskImage Small(NodeProcess node) => new(node, "ext2", "loop", 48 * MiB);

    /// <summary>One that can lose its power: with a journal, and writing nothing by itself for as long as a fault lasts.</summary>
    public static DiskImage Journaled(NodeProcess node) => new(node, "ext4", "loop,commit=600,noauto_da_alloc", 1024 * MiB);

    /// <summary>Prepares the node's surroundings, and becomes the node.</summary>
    public IReadOnlyList<string> Through =>
        ["unshare", "--mount", "--propagation", "private", "sh", "-c", $"mount -o {options} \"$0\" \"$1\" && shift && exec \"$@\"", File, node.DataFolder];

    /// <summary>The disk as the node's process sees it.</summary>
    private string Seen => $"/proc/{node.Identity!.Value.Pid}/root{node.DataFolder}";

    /// <summary>
    /// Makes it with what the node, which does not run, has in its data folder, which is empty then: a node that started on what it kept there
    /// before would have forgotten what it acknowledged since.
    /// </summary>
    /// <exception cref="ClusterException">It could not be made.</exception>
    public async Task MakeAsync(CancellationToken cancellation)
    {
        var used = new DirectoryInfo(node.DataFolder).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
        var kibibytes = ((2 * used) + room) / 1024;
        // Under another name until it is whole, or a fault that was stopped here would put a part back.
        await Tool.RunAsync(
            cancellation, "mke2fs", "-q", "-F", "-t", type, "-m", "0", "-d", node.DataFolder, Part, kibibytes.ToString(CultureInfo.InvariantCulture));
        System.IO.File.Move(Part, File);
        Directory.Delete(node.DataFolder, recursive: true);
        Directory.CreateDirectory(node.DataFolder);
    }

    /// <summary>Takes all room that is left, while the node runs.</summary>
    /// <returns>What the system says when a single byte more does not fit.</returns>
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

    /// <summary>Gives the room back, while the node runs.</summary>
    public void MakeRoom() => System.IO.File.Delete(Path.Combine(Seen, Filler));

    /// <summary>
    /// Takes its power, while the node's process stands still: the file system writes nothing more, so that what was not synced is gone. A file
    /// that was just written there must be among it.
    /// </summary>
    /// <exception cref="ClusterException">The file system goes on.</exception>
    public void LosePower()
    {
        using var written = System.IO.File.OpenHandle(Path.Combine(Seen, Unsynced), FileMode.CreateNew, FileAccess.Write);
        RandomAccess.Write(written, new byte[Chunk], fileOffset: 0);
        var how = NothingMore;
        if (Control(written, ShutDown, ref how) != 0)
            throw new ClusterException(
                $"Cannot simulate a power loss on {File}: {new Win32Exception(Marshal.GetLastPInvokeError()).Message}");
    }

    /// <summary>Puts what the node, which does not run any more, has kept there back into its data folder, where there is room.</summary>
    /// <exception cref="ClusterException">It could not be read, or kept what a power loss should have taken.</exception>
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
