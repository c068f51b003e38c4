using System.Net.Sockets;
using System.Text;

namespace ActorDist.SystemTests.Machines;

/// <summary>Makes another .NET process collect all of its garbage, through the runtime's diagnostic port.</summary>
internal static class FullCollection
{
    private const int HeaderBytes = 20;
    private const byte EventPipe = 0x02;
    private const byte StopTracing = 0x01;
    private const byte CollectTracing = 0x03;

    /// <summary>The runtime collects when a trace with this keyword starts.</summary>
    private const ulong HeapCollectKeyword = 0x800000;

    public static async Task RunAsync(int pid, CancellationToken cancellation)
    {
        using var trace = new MemoryStream();
        using (var writer = new BinaryWriter(trace, Encoding.Unicode, leaveOpen: true))
        {
            const string Provider = "Microsoft-Windows-DotNETRuntime\0";
            writer.Write(1); // The buffer in MiB.
            writer.Write(1); // The format.
            writer.Write(false); // No rundown.
            writer.Write(1); // The number of providers.
            writer.Write(HeapCollectKeyword);
            writer.Write(4); // The level.
            writer.Write(Provider.Length);
            writer.Write(Provider.ToCharArray());
            writer.Write(0); // No arguments.
        }

        await using var events = await SendAsync(pid, CollectTracing, trace.ToArray(), cancellation);
        var reply = new byte[HeaderBytes + sizeof(ulong)];
        await events.ReadExactlyAsync(reply, cancellation);
        await using var stop = await SendAsync(pid, StopTracing, reply[HeaderBytes..], cancellation);
        await events.CopyToAsync(Stream.Null, cancellation);
    }

    private static async Task<NetworkStream> SendAsync(int pid, byte command, byte[] payload, CancellationToken cancellation)
    {
        var path = Directory.GetFiles(Path.GetTempPath(), $"dotnet-diagnostic-{pid}-*-socket").MaxBy(File.GetLastWriteTimeUtc)!;
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation);
        var stream = new NetworkStream(socket, ownsSocket: true);
        var size = BitConverter.GetBytes((ushort)(HeaderBytes + payload.Length));
        await stream.WriteAsync((byte[])[.. "DOTNET_IPC_V1\0"u8, .. size, EventPipe, command, 0, 0, .. payload], cancellation);
        return stream;
    }
}
