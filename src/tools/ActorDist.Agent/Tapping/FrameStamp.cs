using System.Buffers.Binary;
using System.Text;
using ActorDist.Lab.Following;
using Google.Protobuf;

namespace ActorDist.Agent.Tapping;

/// <summary>
/// Tells another node who sent a message, and to which followed request it belongs. The stamp is a Protobuf field in front of Akka's
/// frame. Akka does not know its number and skips it, so a node with the stock files reads the frame as usual.
/// </summary>
/// <param name="Sender">The kind of the sending actor.</param>
/// <param name="Key">The followed request, or null.</param>
/// <param name="Hop">The message's ID in the sender's record of that request.</param>
internal readonly record struct FrameStamp(ActorKind Sender, TraceKey? Key, int Hop)
{
    /// <summary>Field 15, with a length.</summary>
    private const byte FieldTag = (15 << 3) | 2;

    /// <summary>The longest that Protobuf writes in one byte.</summary>
    private const int MaxLength = 127;

    private const int TraceLength = sizeof(long) + sizeof(int);

    /// <summary>Akka wraps the frame again after it has checked the size.</summary>
    private const int FrameMargin = 64;

    private enum Form : byte
    {
        Counted,
        Followed,
        FollowedWithContents,
    }

    /// <summary>Null if the frame has none.</summary>
    public static FrameStamp? Read(ReadOnlySpan<byte> frame, ActorTap receiver)
    {
        if (frame is not [FieldTag, > 0 and <= MaxLength and var length, ..] || frame.Length < 2 + length)
            return null;

        var form = (Form)frame[2];
        var body = frame.Slice(3, length - 1);
        if (form is Form.Counted)
            return new FrameStamp(ReadSender(body, receiver), Key: null, Hop: 0);
        if (body.Length < TraceLength)
            return null;

        var key = new TraceKey(BinaryPrimitives.ReadInt64LittleEndian(body), KeepsContents: form is Form.FollowedWithContents);
        return new FrameStamp(ReadSender(body[TraceLength..], receiver), key, BinaryPrimitives.ReadInt32LittleEndian(body[sizeof(long)..]));
    }

    public static string SenderOf(ActorKind kind) => $"{(int)kind.Author} {kind.Tap.Node} {kind.Name}";

    public static ActorKind ParseSender(string text, ActorTap receiver) => text.Split(' ', 3) is [[var digit], var node, var name]
        ? new ActorKind(receiver, name, (Author)(digit - '0')) { Node = node }
        : receiver.Outside;

    /// <summary>A frame that the stamp would make too large stays as it is.</summary>
    public ByteString AddTo(ByteString frame)
    {
        var stamp = Key is null ? Sender.Stamp ??= Encode() : Encode();
        if (stamp.Length + frame.Length + FrameMargin > Sender.Tap.MaxFrameBytes)
            return frame;

        byte[] stamped = [.. stamp, .. frame.Span];
        return UnsafeByteOperations.UnsafeWrap(stamped);
    }

    private static ActorKind ReadSender(ReadOnlySpan<byte> text, ActorTap receiver)
    {
        Span<char> sender = stackalloc char[MaxLength];
        return receiver.RemoteKind(sender[..Encoding.UTF8.GetChars(text, sender)]);
    }

    private byte[] Encode()
    {
        var sender = Encoding.UTF8.GetBytes(SenderOf(Sender));
        var name = sender.AsSpan(0, Math.Min(sender.Length, MaxLength - 1 - TraceLength));
        if (Key is not { } key)
            return [FieldTag, (byte)(1 + name.Length), (byte)Form.Counted, .. name];

        Span<byte> trace = stackalloc byte[TraceLength];
        BinaryPrimitives.WriteInt64LittleEndian(trace, key.Number);
        BinaryPrimitives.WriteInt32LittleEndian(trace[sizeof(long)..], Hop);
        var form = key.KeepsContents ? Form.FollowedWithContents : Form.Followed;
        return [FieldTag, (byte)(1 + TraceLength + name.Length), (byte)form, .. trace, .. name];
    }
}
