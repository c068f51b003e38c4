using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.InteropServices;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Networking;

/// <summary>
/// Replaces the system calls below <see cref="Socket"/>, so Kestrel, HttpClient and DotNetty run unchanged. Each socket keeps a real
/// descriptor for its options, which is never bound or connected.
/// </summary>
internal static unsafe class SocketHooks
{
    private const string Sockets = "System.Net.Sockets";
    private const int PollIn = 1;
    private const int PollOut = 4;
    private const int ReadAndWriteEvents = 3;

    private static readonly Dictionary<nint, TcpSocket> Open = [];
    private static readonly PropertyInfo AsyncContext =
        typeof(SafeSocketHandle).GetProperty("AsyncContext", BindingFlags.NonPublic | BindingFlags.Instance)!;

    private static readonly delegate*<object, int, void> HandleEvents =
        (delegate*<object, int, void>)AsyncContext.PropertyType.GetMethod("HandleEvents")!.MethodHandle.GetFunctionPointer();

    [Hook("System.Net.Sockets.SocketPal::CreateSocket(AddressFamily,SocketType,ProtocolType,SafeSocketHandle&)", Sockets, Before = true)]
    public static void RequireTcp(AddressFamily family, SocketType type)
    {
        if (type != SocketType.Stream || family is not (AddressFamily.InterNetwork or AddressFamily.InterNetworkV6))
            throw Simulator.Reject($"new Socket({family}, {type}) is not simulated. Only TCP is.");
    }

    /// <summary>Keeps sockets out of epoll, and makes blocking calls wait for our readiness events as asynchronous ones do.</summary>
    [Hook("System.Net.Sockets.SocketAsyncContext::TryRegister", Sockets)]
    [Hook("System.Net.Sockets.SocketAsyncContext::ShouldRetrySyncOperation", Sockets)]
    public static bool WaitForEvents(object context, out int error)
    {
        error = 0;
        return true;
    }

    [Hook("Interop/Sys::Bind(SafeHandle,ProtocolType,ReadOnlySpan`1)", Sockets)]
    public static Errno Bind(SafeHandle handle, ProtocolType protocol, ReadOnlySpan<byte> address) => Of(handle).Bind(Read(address));

    [Hook("Interop/Sys::Listen", Sockets)]
    public static Errno Listen(SafeHandle handle)
    {
        Of(handle).Listen();
        return Errno.None;
    }

    [Hook("Interop/Sys::Accept", Sockets)]
    public static Errno Accept(SafeHandle handle, byte* address, int* length, nint* descriptor)
    {
        *descriptor = -1;
        if (Of(handle).Accept() is not { } connection)
            return Errno.WouldBlock;
        *descriptor = Libc.Duplicate((int)handle.DangerousGetHandle());
        if (*descriptor < 0)
            Simulator.Stop("The simulator is out of file descriptors. Raise ulimit -n.");
        Open[*descriptor] = connection;
        return WritePeer(connection, address, length);
    }

    /// <summary>
    /// Initializes the accepted descriptor to -1. Otherwise a blocking accept on a closed listener would close descriptor 0.
    /// </summary>
    [Hook("System.Net.Sockets.SocketAsyncContext/AcceptOperation::.ctor", Sockets, Before = true)]
    public static void ClearAccepted(object operation) => operation.GetType().GetField("AcceptedFileDescriptor")!.SetValue(operation, (nint)(-1));

    [Hook("Interop/Sys::Connect", Sockets)]
    [Hook("Interop/Sys::Connectx", Sockets)]
    public static Errno Connect(SafeHandle handle, byte* address, int length)
    {
        var remote = Read(new ReadOnlySpan<byte>(address, length));
        if (!IPAddress.IsLoopback(Network.Plain(remote.Address)) && Network.MachineAt(remote.Address) is null)
            throw Simulator.Reject($"Socket.Connect({remote}) would leave the simulation. Use 127.0.0.1 or the address of a machine.");
        Of(handle).Connect(remote);
        return Errno.InProgress;
    }

    [Hook("Interop/Sys::GetSockName", Sockets)]
    public static Errno LocalAddress(SafeHandle handle, byte* address, int* length) => Write(Of(handle).Local, address, length);

    [Hook("Interop/Sys::GetPeerName", Sockets)]
    public static Errno RemoteAddress(SafeHandle handle, byte* address, int* length) => WritePeer(Of(handle), address, length);

    [Hook("Interop/Sys::GetSocketErrorOption", Sockets)]
    public static Errno PendingError(SafeHandle handle, Errno* error)
    {
        *error = Of(handle).Error;
        return Errno.None;
    }

    [Hook("Interop/Sys::GetBytesAvailable", Sockets)]
    public static Errno Available(SafeHandle handle, int* count)
    {
        *count = Of(handle).Available;
        return Errno.None;
    }

    /// <summary>The kernel's statistics would describe the unused real descriptor, so the option is empty.</summary>
    [Hook("System.Net.Sockets.Socket::GetRawSocketOption", Sockets)]
    public static int RawOptionLength() => 0;

    [Hook("Interop/Sys::Poll(SafeHandle,PollEvents,Int32,PollEvents&)", Sockets)]
    public static Errno Poll(SafeHandle handle, short events, int milliseconds, out short triggered)
    {
        var socket = Of(handle);
        do
            triggered = (short)(events & ((socket.IsReadable ? PollIn : 0) | (socket.IsWritable ? PollOut : 0)));
        while (triggered == 0 && milliseconds != 0 && Scheduler.Block(socket, TimeSpan.FromMilliseconds(milliseconds)));
        return Errno.None;
    }

    [Hook("Interop/Sys::Send", Sockets)]
    public static Errno Send(SafeHandle handle, byte* buffer, int length, SocketFlags flags, int* sent)
    {
        *sent = length;
        return Of(handle).Send(new ReadOnlySpan<byte>(buffer, length).ToArray());
    }

    [Hook("Interop/Sys::SendMessage", Sockets)]
    public static Errno SendMessage(SafeHandle handle, MessageHeader* message, SocketFlags flags, long* sent)
    {
        using var bytes = new MemoryStream();
        for (var i = 0; i < message->BufferCount; i++)
            bytes.Write(message->Buffers[i].Span);
        *sent = bytes.Length;
        return Of(handle).Send(bytes.ToArray());
    }

    [Hook("Interop/Sys::Receive", Sockets)]
    public static Errno Receive(SafeHandle handle, byte* buffer, int length, SocketFlags flags, int* received) =>
        Of(handle).Receive(new Span<byte>(buffer, length), flags.HasFlag(SocketFlags.Peek), out *received);

    /// <summary>Fills only the first buffer, which is a short read that TCP allows.</summary>
    [Hook("Interop/Sys::ReceiveMessage", Sockets)]
    public static Errno ReceiveMessage(SafeHandle handle, MessageHeader* message, SocketFlags flags, long* received)
    {
        var error = Of(handle).Receive(message->Buffers->Span, flags.HasFlag(SocketFlags.Peek), out var count);
        *received = count;
        return error;
    }

    [Hook("Interop/Sys::Shutdown(SafeHandle,SocketShutdown)", Sockets)]
    public static Errno Shutdown(SafeHandle handle, SocketShutdown how)
    {
        var socket = Of(handle);
        if (socket.Peer is null)
            return Errno.NotConnected;
        if (how != SocketShutdown.Receive)
            socket.EndSending();
        if (how != SocketShutdown.Send)
            socket.EndReceiving();
        return Errno.None;
    }

    [Hook("System.Net.Sockets.SafeSocketHandle::OnHandleClose", Sockets, Before = true)]
    public static void Close(SafeHandle handle)
    {
        if (Open.Remove(handle.DangerousGetHandle(), out var socket))
            socket.Close();
    }

    /// <summary>Registers an accepted socket immediately, so that it is never finalized. Finalizers run outside the simulation.</summary>
    [Hook("System.Net.Sockets.Socket::CreateAcceptSocket", Sockets, Before = true)]
    public static void Attach(Socket listener, SafeHandle accepted) => Of(accepted);

    private static TcpSocket Of(SafeHandle handle)
    {
        ObjectDisposedException.ThrowIf(handle.IsClosed, handle);
        if (!Open.TryGetValue(handle.DangerousGetHandle(), out var socket))
            Open[handle.DangerousGetHandle()] = socket = new TcpSocket(Scheduler.Current);
        if (socket.Ready is null)
        {
            var context = AsyncContext.GetValue(handle)!;
            socket.Ready = () => HandleEvents(context, ReadAndWriteEvents);
        }

        return socket;
    }

    private static IPEndPoint Read(ReadOnlySpan<byte> native)
    {
        var address = new SocketAddress(AddressFamily.InterNetwork, native.Length);
        native.CopyTo(address.Buffer.Span);
        return (IPEndPoint)new IPEndPoint(IPAddress.Any, 0).Create(address);
    }

    private static Errno WritePeer(TcpSocket socket, byte* address, int* length) =>
        socket.Remote is { } remote ? Write(remote, address, length) : Errno.NotConnected;

    private static Errno Write(IPEndPoint endPoint, byte* address, int* length)
    {
        var native = endPoint.Serialize();
        native.Buffer.Span[..native.Size].CopyTo(new Span<byte>(address, *length));
        *length = native.Size;
        return Errno.None;
    }

    /// <summary>The start of the runtime's <c>Interop.Sys.MessageHeader</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal readonly struct MessageHeader
    {
        public readonly byte* Address;
        public readonly Buffer* Buffers;
        public readonly byte* Control;
        public readonly int AddressLength;
        public readonly int BufferCount;
    }

    [StructLayout(LayoutKind.Sequential)]
    internal readonly struct Buffer
    {
        public readonly byte* Start;
        public readonly nuint Length;

        public Span<byte> Span => new(Start, (int)Length);
    }
}
