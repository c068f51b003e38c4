using ActorDist.Cluster.Replicas.Streams;
using Xunit;

namespace ActorDist.Cluster.Tests.Replicas;

public sealed class FrameReaderTests
{
    [Fact]
    public void Buffered_frames_are_returned_together_and_a_truncated_one_is_dropped()
    {
        using var stream = new MemoryStream([.. Framed([1]), .. Framed([2, 3]), .. Framed([4, 5])[..^1]]);
        var reader = new FrameReader(stream);

        Assert.Equal([[1], [2, 3]], reader.Read().Select(frame => frame.ToArray()));
        Assert.Empty(reader.Read());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(65_535)]
    [InlineData(int.MaxValue)]
    public void Frames_are_whole_wherever_the_network_divides_them(int piece)
    {
        var random = new Random(piece);
        byte[][] sent = [.. ((int[])[1, 65_525, 3, 65_532, 65_533, FrameLength.Max, 2]).Select(size => new byte[size])];
        Array.ForEach(sent, random.NextBytes);
        using var stream = new Pieces([.. sent.SelectMany(Framed)], piece);
        var reader = new FrameReader(stream);
        List<byte[]> received = [];

        while (reader.Read() is { Count: > 0 } frames)
            received.AddRange(frames.Select(frame => frame.ToArray()));

        Assert.Equal(sent, received, (one, other) => one.AsSpan().SequenceEqual(other));
    }

    private static byte[] Framed(byte[] frame)
    {
        byte[] framed = [.. new byte[FrameLength.Size], .. frame];
        FrameLength.Write(framed, frame.Length);
        return framed;
    }

    private sealed class Pieces(byte[] bytes, int piece) : MemoryStream(bytes)
    {
        public override int Read(Span<byte> buffer) => base.Read(buffer[..Math.Min(buffer.Length, piece)]);
    }
}
