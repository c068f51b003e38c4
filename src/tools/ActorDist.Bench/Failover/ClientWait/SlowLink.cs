using System.Diagnostics;
using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading.Channels;
using ActorDist.Harness.Links;
using ActorDist.Testbed.Processes;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>
/// Delays frames to and from one machine, including those of open connections. Not every kernel has netem, so the machine's cable is
/// led through two TAP devices, and this process passes the frames between them.
/// </summary>
internal static class SlowLink
{
    private const string Detour = "actordist-slow";
    private const string InnerTap = "actordist-in";
    private const string OuterTap = "actordist-out";
    private const int LargestFrame = 2048;

    // From linux/if_tun.h: TUNSETIFF, and IFF_TAP with IFF_NO_PI. The flags follow the name in a struct ifreq.
    private const nuint SetInterface = 0x400454ca;
    private const short PlainTap = 0x1002;
    private const int FlagsOffset = 16;
    private const int RequestSize = 40;

    // An IPv4 packet in an Ethernet frame.
    private const int SourceOffset = 26;
    private const int DestinationOffset = 30;

    private static readonly byte[] ClientAddress = IPAddress.Parse(NamespaceLinks.LabHost).GetAddressBytes();

    /// <summary>Whether a frame comes from the clients' machine or goes to it.</summary>
    public static bool IsOfClients(byte[] frame) =>
        frame.AsSpan(SourceOffset).StartsWith(ClientAddress) || frame.AsSpan(DestinationOffset).StartsWith(ClientAddress);

    /// <param name="machine">The node's name.</param>
    /// <param name="delay">The delay of a frame, in either direction: zero, or one other value.</param>
    /// <param name="meanwhile">Runs while the link is slow.</param>
    /// <exception cref="ClusterException">The devices could not be created, or no frame was delayed.</exception>
    public static async Task RunAsync(string machine, Func<byte[], TimeSpan> delay, Func<Task> meanwhile)
    {
        var port = NamespaceLinks.PortOf(machine);
        await using var inner = CreateTap(InnerTap);
        await using var outer = CreateTap(OuterTap);
        await IpAsync($"add {Detour} up type bridge");
        await IpAsync($"set {InnerTap} master {Detour} up");
        await IpAsync($"set {OuterTap} master {NamespaceLinks.Bridge} up");
        using var healed = new CancellationTokenSource();
        var passed = Task.WhenAll(PassAsync(inner, outer, delay, healed.Token), PassAsync(outer, inner, delay, healed.Token));
        try
        {
            await IpAsync($"set {port} master {Detour}");
            await meanwhile();
        }
        finally
        {
            await IpAsync($"set {port} master {NamespaceLinks.Bridge}");
            await healed.CancelAsync();
            foreach (var device in (string[])[InnerTap, OuterTap, Detour])
                await IpAsync($"delete {device}");
        }

        var frames = await passed;
        if (frames.Contains(0))
            throw new ClusterException($"The slow link of {machine} delayed no frame.");
    }

    private static Task<string> IpAsync(string command) => Tool.RunAsync(CancellationToken.None, ["ip", "link", .. command.Split(' ')]);

    private static FileStream CreateTap(string name)
    {
        var request = new byte[RequestSize];
        Encoding.ASCII.GetBytes(name, request);
        BitConverter.TryWriteBytes(request.AsSpan(FlagsOffset), PlainTap);
        var device = File.OpenHandle("/dev/net/tun", FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        if (Ioctl(device, SetInterface, request) == 0)
            return new FileStream(device, FileAccess.ReadWrite, bufferSize: 0);

        var error = Marshal.GetLastPInvokeErrorMessage();
        device.Dispose();
        throw new ClusterException($"The TAP device {name} could not be created: {error}.");
    }

    /// <returns>The number of frames, once the devices have been deleted.</returns>
    private static async Task<int> PassAsync(Stream from, Stream to, Func<byte[], TimeSpan> delay, CancellationToken healed)
    {
        var queue = Channel.CreateUnbounded<Frame>();
        new Thread(() => Receive(from, to, delay, queue.Writer)) { IsBackground = true }.Start();
        var count = 0;
        try
        {
            await foreach (var frame in queue.Reader.ReadAllAsync(CancellationToken.None))
            {
                var left = frame.Delay - Stopwatch.GetElapsedTime(frame.ArrivedAt);
                if (left > TimeSpan.Zero)
                    await Task.Delay(left, CancellationToken.None);

                await to.WriteAsync(frame.Bytes, CancellationToken.None);
                count++;
            }
        }
        catch (IOException) when (healed.IsCancellationRequested)
        {
            // Deleting a device fails its reads and writes. TCP resends the frames that were still queued.
        }

        return count;
    }

    private static void Receive(Stream from, Stream to, Func<byte[], TimeSpan> delayOf, ChannelWriter<Frame> queue)
    {
        var buffer = new byte[LargestFrame];
        try
        {
            while (true)
            {
                var bytes = buffer[..from.Read(buffer)];
                var delay = delayOf(bytes);
                if (delay == TimeSpan.Zero)
                    to.Write(bytes);
                else
                    queue.TryWrite(new Frame(bytes, Stopwatch.GetTimestamp(), delay));
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            queue.Complete(e);
        }
    }

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Ioctl(SafeFileHandle device, nuint request, byte[] argument);

    private sealed record Frame(byte[] Bytes, long ArrivedAt, TimeSpan Delay);
}
