using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorDist.Cluster.Tls;

/// <summary>One Akka.Remote association over TLS. Frames have a little-endian length prefix, as in Akka's own transport.</summary>
internal sealed class TlsAssociation : AssociationHandle
{
    private const int PrefixBytes = 4;

    /// <summary>Small frames go out together, up to this size.</summary>
    private const int BatchBytes = 64 * 1024;

    /// <summary>The time allowed for sending queued frames on close.</summary>
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(2);

    private readonly Channel<ByteString> _frames = Channel.CreateUnbounded<ByteString>(new UnboundedChannelOptions { SingleReader = true });
    private readonly CancellationTokenSource _ending = new();
    private readonly SslStream _stream;
    private readonly long _largestFrame;
    private readonly long _largestQueue;
    private readonly Action<TlsAssociation, string?> _ended;
    private Task _running = Task.CompletedTask;
    private long _queued;

    /// <summary>Wraps an authenticated connection.</summary>
    /// <param name="local">This node's address.</param>
    /// <param name="remote">The peer's address.</param>
    /// <param name="stream">The connection, after its handshake.</param>
    /// <param name="largestFrame">The maximum frame size in bytes.</param>
    /// <param name="ended">Called once on close, with the error or null.</param>
    public TlsAssociation(Address local, Address remote, SslStream stream, long largestFrame, Action<TlsAssociation, string?> ended)
        : base(local, remote) =>
        (_stream, _largestFrame, _largestQueue, _ended) = (stream, largestFrame, 2 * largestFrame, ended);

    /// <summary>Starts sending. Reading starts once Akka registers its listener.</summary>
    public void Start() => _running = RunAsync();

    /// <inheritdoc/>
    public override bool Write(ByteString payload)
    {
        // Akka writes from a single actor, so the queue exceeds its limit by at most one frame.
        if (Volatile.Read(ref _queued) > _largestQueue || !_frames.Writer.TryWrite(payload))
            return false;
        Interlocked.Add(ref _queued, payload.Length);
        return true;
    }

    /// <inheritdoc/>
    [Obsolete("As the member that it overrides.")]
    public override void Disassociate()
    {
        if (_frames.Writer.TryComplete())
            _ending.CancelAfter(Farewell);
    }

    /// <summary>Sends the queued frames, up to a timeout, and closes the connection.</summary>
    public async Task CloseAsync(TimeSpan timeout)
    {
        _frames.Writer.TryComplete();
        _ending.CancelAfter(timeout);
        await _running;
    }

    private async Task RunAsync()
    {
        var (reading, writing) = (ReadAllAsync(), WriteAllAsync());
        await Task.WhenAny(reading, writing);
        _frames.Writer.TryComplete();
        if (reading.IsCompleted)
            await _ending.CancelAsync();
        var fault = await writing;
        await _ending.CancelAsync();
        fault = await reading ?? fault;
        await _stream.DisposeAsync();
        _ended(this, fault);
        if (ReadHandlerSource.Task.IsCompletedSuccessfully)
            (await ReadHandlerSource.Task).Notify(new Disassociated(DisassociateInfo.Unknown));
    }

    /// <summary>Reads frames until the connection closes. Returns the error, or null after a normal close.</summary>
    private async Task<string?> ReadAllAsync()
    {
        try
        {
            var listener = await ReadHandlerSource.Task.WaitAsync(_ending.Token);
            await Task.Yield(); // Do not run the read loop on the listener actor's thread.
            var reader = PipeReader.Create(_stream, new StreamPipeReaderOptions(bufferSize: BatchBytes, leaveOpen: true));
            while (true)
            {
                var read = await reader.ReadAsync(_ending.Token);
                var rest = read.Buffer;
                while (TryTake(ref rest, out var frame))
                    listener.Notify(new InboundPayload(frame));
                reader.AdvanceTo(rest.Start, rest.End);
                if (read.IsCompleted)
                    return null;
            }
        }
        catch (OperationCanceledException)
        {
            return null;
        }
        catch (Exception e) when (e is IOException or AuthenticationException or InvalidDataException)
        {
            return e.Message;
        }
    }

    private bool TryTake(ref ReadOnlySequence<byte> rest, out ByteString frame)
    {
        frame = ByteString.Empty;
        if (rest.Length < PrefixBytes)
            return false;
        Span<byte> prefix = stackalloc byte[PrefixBytes];
        rest.Slice(0, PrefixBytes).CopyTo(prefix);
        var length = BinaryPrimitives.ReadInt32LittleEndian(prefix);
        if (length < 0 || length > _largestFrame)
            throw new InvalidDataException($"it sent a frame of {(uint)length} bytes, but the limit is {_largestFrame} (maximum-frame-size)");
        if (rest.Length < PrefixBytes + length)
            return false;
        frame = UnsafeByteOperations.UnsafeWrap(rest.Slice(PrefixBytes, length).ToArray());
        rest = rest.Slice(PrefixBytes + length);
        return true;
    }

    /// <summary>Writes frames until the connection closes. Returns the error, or null after a normal close.</summary>
    private async Task<string?> WriteAllAsync()
    {
        var frames = _frames.Reader;
        var batch = new ArrayBufferWriter<byte>(BatchBytes);
        try
        {
            while (await frames.WaitToReadAsync(_ending.Token))
            {
                var taken = 0;
                while (batch.WrittenCount < BatchBytes && frames.TryRead(out var frame))
                {
                    BinaryPrimitives.WriteInt32LittleEndian(batch.GetSpan(PrefixBytes), frame.Length);
                    batch.Advance(PrefixBytes);
                    batch.Write(frame.Span);
                    taken += frame.Length;
                }

                await _stream.WriteAsync(batch.WrittenMemory, _ending.Token);
                Interlocked.Add(ref _queued, -taken);
                // Release a buffer that a large frame has grown.
                if (batch.Capacity > 4 * BatchBytes)
                    batch = new ArrayBufferWriter<byte>(BatchBytes);
                else
                    batch.ResetWrittenCount();
            }

            await _stream.ShutdownAsync().WaitAsync(_ending.Token);
            return null;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            return frames.Completion.IsCompleted ? null : e.Message;
        }
    }
}
