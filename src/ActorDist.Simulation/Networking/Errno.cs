namespace ActorDist.Simulation.Networking;

/// <summary>The values of the runtime's <c>Interop.Error</c> that simulated sockets return.</summary>
internal enum Errno
{
    None = 0,
    AddressInUse = 0x10003,
    AddressNotAvailable = 0x10004,
    WouldBlock = 0x10006,
    ConnectionRefused = 0x1000E,
    ConnectionReset = 0x1000F,
    InProgress = 0x1001A,
    NotConnected = 0x10038,
    BrokenPipe = 0x10043,
    TimedOut = 0x1004D,
}
