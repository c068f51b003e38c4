using System.Buffers;
using Microsoft.AspNetCore.Connections;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Lends the client connections their buffers from the runtime's shared pool, which is bounded. Kestrel's own pool shrinks only while its
/// server runs, so in <see cref="ClientPorts"/> it would keep the memory of the largest burst for ever.
/// </summary>
internal sealed class SocketBuffers : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    private const int BlockSize = 4096;

    public override int MaxBufferSize => BlockSize;

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    /// <summary>Kestrel asks for 0 bytes if any size will do, and cannot use the empty buffer that the shared pool then returns.</summary>
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => Shared.Rent(Math.Max(minBufferSize, BlockSize));

    protected override void Dispose(bool disposing)
    {
        // The shared pool belongs to the process.
    }
}
