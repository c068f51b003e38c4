using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// Splits large frames into pieces below Akka's frame limit, and reassembles them. Akka.Remote preserves order but may drop messages, so a
/// frame with a missing piece is treated as lost. Not thread-safe.
/// </summary>
internal sealed class FramePieces
{
    /// <summary>
    /// The maximum piece size in bytes. It is well below Akka's frame limit, so that heartbeats are not delayed for long.
    /// </summary>
    public const int PieceBytes = 256 * 1024;

    /// <summary>The maximum frame size in bytes. It exceeds the merge of maximum-size objects from all replicas.</summary>
    public const int MaxFrameBytes = 4096 * PieceBytes;

    /// <summary>The maximum number of frames being reassembled, one per sender. It leaves headroom over the largest replica set.</summary>
    private const int MaxSenders = 128;

    /// <summary>Reserved for Akka's envelope, which holds two actor paths.</summary>
    private const int EnvelopeBytes = 4096;

    private readonly Dictionary<ReplicaId, Partial> _partials = [];

    /// <summary>The largest message that fits the actor system's <c>maximum-frame-size</c>. Akka.Remote drops larger ones.</summary>
    public static int MessageLimit(ActorSystem system) =>
        (int)(system.Settings.Config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size", null) ?? PieceBytes) - EnvelopeBytes;

    /// <summary>Random, so that the pieces of a restarted sender cannot complete a frame that its previous process began.</summary>
    internal static long FirstNumber() => Random.Shared.NextInt64(long.MaxValue / 2);

    /// <summary>The parts of a frame.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="number">The sender's number of the frame.</param>
    /// <param name="frame">The encoded frame, which must not change.</param>
    /// <param name="size">The largest part, at most <see cref="PieceBytes"/>.</param>
    public static IEnumerable<Schema.Piece> Cut(ReplicaId from, long number, ReadOnlyMemory<byte> frame, int size = PieceBytes)
    {
        var count = (frame.Length + size - 1) / size;
        for (var index = 0; index < count; index++)
        {
            var start = index * size;
            yield return new Schema.Piece
            {
                From = ReplicaWire.Encode(from),
                Frame = number,
                Index = index,
                Count = count,
                Bytes = ReplicaWire.Share(frame.Slice(start, Math.Min(size, frame.Length - start))),
            };
        }
    }

    /// <summary>Adds a piece. Returns the frame once it is complete, otherwise null.</summary>
    /// <exception cref="FormatException">The piece or the frame is malformed.</exception>
    public T? Take<T>(Schema.Piece piece, MessageParser<T> parser)
        where T : class, IMessage<T>
    {
        if (piece.Count is < 1 or > MaxFrameBytes / PieceBytes || piece.Index < 0 || piece.Index >= piece.Count
            || piece.Bytes.Length > PieceBytes)
        {
            throw new FormatException(
                $"part {piece.Index} of {piece.Count} with {piece.Bytes.Length} bytes; a frame has at most "
                + $"{MaxFrameBytes / PieceBytes} parts of {PieceBytes} bytes");
        }

        var from = ReplicaWire.Decode(piece.From);
        if (piece.Index == 0)
        {
            if (_partials.Count >= MaxSenders && !_partials.ContainsKey(from))
                _partials.Clear();
            _partials[from] = new Partial(piece.Frame, piece.Count, []);
        }

        if (!_partials.TryGetValue(from, out var partial)
            || partial.Frame != piece.Frame || partial.Count != piece.Count || partial.Pieces.Count != piece.Index)
        {
            // A part before this one was lost.
            _partials.Remove(from);
            return null;
        }

        partial.Pieces.Add(piece.Bytes);
        if (partial.Pieces.Count < piece.Count)
            return null;
        _partials.Remove(from);
        return Join(partial.Pieces, parser);
    }

    private static T Join<T>(List<ByteString> pieces, MessageParser<T> parser)
        where T : IMessage<T>
    {
        var bytes = new byte[pieces.Sum(piece => piece.Length)];
        var at = 0;
        foreach (var piece in pieces)
        {
            piece.CopyTo(bytes, at);
            at += piece.Length;
        }

        try
        {
            return parser.ParseFrom(bytes);
        }
        catch (InvalidProtocolBufferException e)
        {
            throw new FormatException($"a frame of {bytes.Length} bytes in parts is malformed: {e.Message}", e);
        }
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Partial(long Frame, int Count, List<ByteString> Pieces);
}
