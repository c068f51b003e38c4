using System.Net;
using System.Net.Sockets;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Networking;

/// <summary>The kernel's side of a non-blocking TCP socket: ordered and lossless, with unlimited buffers.</summary>
internal sealed class TcpSocket
{
    // Linux sends a SYN again after 1, 2, 4 ... seconds, and gives up after 127 s.
    private const int ConnectAttempts = 7;

    private readonly Queue<(Action<TcpSocket> Arrive, int Length)> _unsent = new();
    private readonly Queue<byte[]> _received = new();
    private readonly Queue<TcpSocket> _backlog = new();
    private TimeSpan _lastArrival;
    private int _readOffset;
    private bool _sendEnded;
    private bool _receiveEnded;

    public TcpSocket(SimulatedProcess owner)
    {
        Owner = owner;
        Network.Sockets.Add(this);
    }

    public SimulatedProcess Owner { get; }

    public IPEndPoint Local { get; private set; } = new(IPAddress.Loopback, 0);

    public TcpSocket? Peer { get; private set; }

    public IPEndPoint? Remote => Peer is null ? null : InFamilyOf(Local, Peer.Local.Address, Peer.Local.Port);

    public bool IsClosed { get; private set; }

    public Errno Error { get; private set; }

    /// <summary>Runs in the owner when the socket may have become readable or writable.</summary>
    public Action? Ready { get; set; }

    public int Available => _received.Sum(packet => packet.Length) - _readOffset;

    public bool IsReadable => _received.Count > 0 || _backlog.Count > 0 || _receiveEnded || Error != Errno.None;

    public bool IsWritable => Peer is not null || Error != Errno.None;

    private Link Link => Network.Between(Owner.Machine, Peer!.Owner.Machine);

    /// <summary>Whether it is bound to an address, or to all of them.</summary>
    public bool Covers(IPAddress address) =>
        Network.Plain(Local.Address) is var own && (own.Equals(IPAddress.Any) || own.Equals(Network.Plain(address)));

    public Errno Bind(IPEndPoint address)
    {
        var (machine, wanted) = (Owner.Machine, Network.Plain(address.Address));
        var isAny = wanted.Equals(IPAddress.Any);
        if (!isAny && !IPAddress.IsLoopback(wanted) && !wanted.Equals(machine.Address))
            return Errno.AddressNotAvailable;
        // Let one process bind a port once per address family, as Kestrel does for localhost. Its first socket gets all connections.
        if (Network.Listeners.GetValueOrDefault(address.Port, []).Exists(other =>
            !other.IsClosed && (isAny || other.Covers(wanted)) && (machine.Address is null || other.Owner == Owner)
            && (other.Owner != Owner || other.Local.AddressFamily == address.AddressFamily)))
        {
            return Errno.AddressInUse;
        }

        Local = new IPEndPoint(address.Address, address.Port == 0 ? Network.FreePort() : address.Port);
        return Errno.None;
    }

    public void Listen()
    {
        Network.Listeners[Local.Port] = [.. Network.Listeners.GetValueOrDefault(Local.Port, []).Where(other => !other.IsClosed), this];
        Network.UnknownPorts.Remove(Local.Port);
    }

    public TcpSocket? Accept() => _backlog.TryDequeue(out var connection) ? connection : null;

    public void Connect(IPEndPoint remote)
    {
        var source = Network.MachineAt(remote.Address) is null ? remote.Address : Owner.Machine.Address ?? Network.ScenarioAddress;
        Local = InFamilyOf(remote, source, Network.FreePort());
        if (!Network.Listeners.ContainsKey(remote.Port))
            Network.UnknownPorts.TryAdd(remote.Port, $"Socket.Connect({Network.Plain(remote.Address)}:{remote.Port}) on {Owner.Name}");
        SendSyn(remote, attempt: 0);
    }

    public Errno Send(byte[] bytes)
    {
        RequireOwnMachine();
        if (Peer is null || _sendEnded || Error != Errno.None)
            return Errno.BrokenPipe;
        if (bytes.Length > 0)
            Enqueue(peer => peer.Deliver(bytes), bytes.Length);
        return Errno.None;
    }

    public Errno Receive(Span<byte> buffer, bool peek, out int count)
    {
        count = 0;
        if (_received.Count == 0)
            return _receiveEnded ? Errno.None : Error != Errno.None ? Error : Errno.WouldBlock;
        if (Owner.Id == 0)
            Network.ScenarioReceived?.Invoke();
        while (count < buffer.Length && _received.TryPeek(out var packet))
        {
            var length = Math.Min(buffer.Length - count, packet.Length - _readOffset);
            packet.AsSpan(_readOffset, length).CopyTo(buffer[count..]);
            count += length;
            if (peek)
                break;
            _readOffset = (_readOffset + length) % packet.Length;
            if (_readOffset == 0)
                _received.Dequeue();
        }

        return Errno.None;
    }

    public void EndSending()
    {
        if (Peer is not null && !_sendEnded)
            Enqueue(peer => peer.EndReceiving());
        _sendEnded = true;
    }

    public void EndReceiving()
    {
        _receiveEnded |= Error == Errno.None;
        Notify();
    }

    public void Close()
    {
        if (!Owner.Machine.HasPower && Peer is not null)
        {
            // After the reboot, the kernel knows nothing of this connection.
            _unsent.Clear();
            _sendEnded = true;
            SendReset();
        }

        EndSending();
        IsClosed = true;
        while (Accept() is { } waiting)
            waiting.Close();
        Transmit();
    }

    /// <summary>Sends the queued packets if the link is up.</summary>
    public void Transmit()
    {
        while (_unsent.Count > 0 && Link.IsUp)
        {
            var (packet, length) = _unsent.Dequeue();
            var arrival = Network.ArrivalOver(Link, length);
            _lastArrival = arrival > _lastArrival ? arrival : _lastArrival;
            Scheduler.At(_lastArrival, () => packet(Peer!));
        }

        if (IsClosed && _unsent.Count == 0)
            Network.Sockets.Remove(this);
    }

    /// <summary>Breaks an open connection at both ends and drops the data in flight. Returns whether it was open.</summary>
    public bool Reset()
    {
        if (Peer is null || IsClosed || Error != Errno.None)
            return false;
        Fail(Errno.ConnectionReset);
        Peer.Fail(Errno.ConnectionReset);
        return true;
    }

    private static IPEndPoint InFamilyOf(IPEndPoint model, IPAddress address, int port) =>
        new(model.AddressFamily == AddressFamily.InterNetwork ? Network.Plain(address) : Network.Plain(address).MapToIPv6(), port);

    /// <summary>
    /// Rejects the use of another machine's socket. Packets take the links of the machine that opened it, so they would bypass a partition.
    /// </summary>
    private void RequireOwnMachine()
    {
        var sender = Machine.Current;
        if (sender == Owner.Machine || sender.Address is null || Peer is null)
            return;
        // Allow a socket that the test owns, unless the link is cut. The test opens such sockets when it calls a node's services.
        if (Owner.Machine.Address is not null || !Network.Between(sender, Peer.Owner.Machine).IsUp)
        {
            throw Simulator.Reject(
                $"{sender.Name} used a socket that {Owner.Name} opened, so partitions would not apply to it. They share an object, such as a "
                + "static or captured HttpClient. Create one per node, or start the nodes with SimulatedCluster, which separates static fields.");
        }
    }

    private void SendSyn(IPEndPoint remote, int attempt)
    {
        var target = Network.MachineAt(remote.Address) ?? Network.ListenerFor(Owner.Machine, remote)?.Owner.Machine ?? Owner.Machine;
        var link = Network.Between(Owner.Machine, target);
        link.CountPacket();
        Scheduler.At(Network.ArrivalOver(link), () =>
        {
            if (IsClosed)
                return;
            var back = Network.Between(target, Owner.Machine);
            if (link.IsUp && !back.IsUp)
                back.CountPacket();
            if (attempt == ConnectAttempts)
                Fail(Errno.TimedOut);
            else if (!link.IsUp || !back.IsUp)
                Scheduler.At(Scheduler.Now + TimeSpan.FromSeconds(1 << attempt), () => SendSyn(remote, attempt + 1));
            else if (Network.ListenerFor(Owner.Machine, remote) is { IsClosed: false } listener)
                Establish(listener, remote);
            else
                Fail(Errno.ConnectionRefused);
        });
    }

    private void Establish(TcpSocket listener, IPEndPoint remote)
    {
        Peer = new TcpSocket(listener.Owner) { Local = InFamilyOf(listener.Local, remote.Address, remote.Port), Peer = this };
        listener._backlog.Enqueue(Peer);
        listener.Notify();
        Notify();
    }

    private void Enqueue(Action<TcpSocket> packet, int length = 0)
    {
        Link.CountPacket();
        _unsent.Enqueue((packet, length));
        Transmit();
    }

    private void Deliver(byte[] bytes)
    {
        Trace.Packet(Peer!.Local.Port, Local.Port, bytes);
        if (IsClosed)
            SendReset();
        else if (Error == Errno.None)
            _received.Enqueue(bytes);
        Notify();
    }

    private void SendReset() => Enqueue(peer => peer.Fail(Errno.ConnectionReset));

    private void Fail(Errno error)
    {
        Error = error;
        Notify();
    }

    private void Notify()
    {
        Scheduler.Wake(this);
        if (!IsClosed && Ready is not null)
            Scheduler.After(TimeSpan.Zero, Owner, Ready);
    }
}
