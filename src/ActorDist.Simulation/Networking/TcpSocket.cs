using System.Net;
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
    private bool _closed;

    public TcpSocket(SimulatedProcess owner)
    {
        Owner = owner;
        Network.Sockets.Add(this);
    }

    public SimulatedProcess Owner { get; }

    public IPEndPoint Local { get; private set; } = new(IPAddress.Loopback, 0);

    public TcpSocket? Peer { get; private set; }

    public Errno Error { get; private set; }

    /// <summary>Runs in the owner when the socket may have become readable or writable.</summary>
    public Action? Ready { get; set; }

    public int Available => _received.Sum(packet => packet.Length) - _readOffset;

    public bool IsReadable => _received.Count > 0 || _backlog.Count > 0 || _receiveEnded || Error != Errno.None;

    public bool IsWritable => Peer is not null || Error != Errno.None;

    private Link Link => Network.Between(Owner.Machine, Peer!.Owner.Machine);

    public Errno Bind(IPEndPoint address)
    {
        // Kestrel listens on localhost with an IPv4 and an IPv6 socket. The first one gets all connections.
        if (Network.Listeners.GetValueOrDefault(address.Port) is { _closed: false } other
            && (other.Owner != Owner || other.Local.AddressFamily == address.AddressFamily))
        {
            return Errno.AddressInUse;
        }

        Local = new IPEndPoint(address.Address, address.Port == 0 ? Network.FreePort() : address.Port);
        return Errno.None;
    }

    public void Listen()
    {
        if (Network.Listeners.GetValueOrDefault(Local.Port) is not { _closed: false })
            Network.Listeners[Local.Port] = this;
        Network.UnknownPorts.Remove(Local.Port);
    }

    public TcpSocket? Accept() => _backlog.TryDequeue(out var connection) ? connection : null;

    public void Connect(IPEndPoint remote)
    {
        Bind(new IPEndPoint(remote.Address, 0));
        if (!Network.Listeners.ContainsKey(remote.Port))
            Network.UnknownPorts.TryAdd(remote.Port, $"Socket.Connect({IPAddress.Loopback}:{remote.Port}) on {Owner.Name}");
        SendSyn(remote.Port, attempt: 0);
    }

    public Errno Send(byte[] bytes)
    {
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
        _closed = true;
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

        if (_closed && _unsent.Count == 0)
            Network.Sockets.Remove(this);
    }

    /// <summary>Breaks an open connection at both ends and drops the data in flight. Returns whether it was open.</summary>
    public bool Reset()
    {
        if (Peer is null || _closed || Error != Errno.None)
            return false;
        Fail(Errno.ConnectionReset);
        Peer.Fail(Errno.ConnectionReset);
        return true;
    }

    private void SendSyn(int port, int attempt)
    {
        var target = Network.Listeners.GetValueOrDefault(port)?.Owner.Machine ?? Owner.Machine;
        var link = Network.Between(Owner.Machine, target);
        link.CountPacket();
        Scheduler.At(Network.ArrivalOver(link), () =>
        {
            if (_closed)
                return;
            if (attempt == ConnectAttempts)
                Fail(Errno.TimedOut);
            else if (!link.IsUp || !Network.Between(target, Owner.Machine).IsUp)
                Scheduler.At(Scheduler.Now + TimeSpan.FromSeconds(1 << attempt), () => SendSyn(port, attempt + 1));
            else if (Network.Listeners.GetValueOrDefault(port) is { _closed: false } listener)
                Establish(listener);
            else
                Fail(Errno.ConnectionRefused);
        });
    }

    private void Establish(TcpSocket listener)
    {
        Peer = new TcpSocket(listener.Owner) { Local = listener.Local, Peer = this };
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
        if (_closed)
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
        if (!_closed && Ready is not null)
            Scheduler.After(TimeSpan.Zero, Owner, Ready);
    }
}
