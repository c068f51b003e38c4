namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Reads all available frames at once, so that those that arrived during one fsync share the next.</summary>
/// <param name="stream">Frames, each after its <see cref="FrameLength"/>.</param>
internal sealed class FrameReader(Stream stream)
{
    private readonly List<ReadOnlyMemory<byte>> _frames = [];
    private byte[] _buffer = new byte[64 * 1024];
    private int _start;
    private int _end;

    /// <summary>The size of the next frame including its prefix, or just the prefix size until that has arrived.</summary>
    private int Wanted => FrameLength.Size + (_end - _start < FrameLength.Size ? 0 : FrameLength.Read(_buffer.AsSpan(_start, FrameLength.Size)));

    /// <summary>
    /// Blocks until at least one frame is complete. The frames are valid until the next call. Returns an empty list at the end of the
    /// stream.
    /// </summary>
    /// <exception cref="FormatException">A length is over the limit.</exception>
    public IReadOnlyList<ReadOnlyMemory<byte>> Read()
    {
        _frames.Clear();
        _buffer.AsSpan(_start.._end).CopyTo(_buffer);
        (_start, _end) = (0, _end - _start);
        while (_end < Wanted)
        {
            if (Wanted > _buffer.Length)
                Array.Resize(ref _buffer, Wanted);
            var count = stream.Read(_buffer.AsSpan(_end));
            if (count == 0)
                return _frames;
            _end += count;
        }

        for (; _end - _start >= Wanted; _start += Wanted)
            _frames.Add(_buffer.AsMemory(_start + FrameLength.Size, Wanted - FrameLength.Size));
        return _frames;
    }
}
