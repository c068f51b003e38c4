using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Stores the target that each request ID is bound to (register kind <c>request-target</c>). The first binding wins. Reads and writes both
/// return the stored target.
/// </summary>
internal sealed class RequestTargetStateMachine : IStateMachine
{
    /// <summary>The key prefix, as in <c>request-target/ID</c>.</summary>
    public const string KindName = "request-target";

    private const byte Format = 1;
    private const int HeadBytes = 2;

    private enum Operation : byte
    {
        Get,
        Settle,
        Update = 3,
        Swap,
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>A request's record is only read from a quorum.</summary>
    public StaleReadSupport StaleReads => StaleReadSupport.Never;

    /// <summary>Returns a request's register key.</summary>
    public static RegisterKey KeyOf(string requestId) => new(KindName, requestId);

    /// <summary>Encodes a command that reads the target. The reply is empty if there is none.</summary>
    public static byte[] Get() => [Format, (byte)Operation.Get];

    /// <summary>Encodes a command that stores a target unless the request ID is already bound.</summary>
    public static byte[] Settle(RequestTarget target) => [Format, (byte)Operation.Settle, .. target.Encode()];

    /// <summary>Stores a marker unless the request ID is already bound.</summary>
    internal static byte[] Mark(KeyMarker marker) => [Format, (byte)Operation.Settle, .. marker.Encode()];

    /// <summary>Stores a claim if the register is empty.</summary>
    internal static byte[] Claim(RequestClaim claim) => [Format, (byte)Operation.Settle, .. claim.Encode()];

    /// <summary>Replaces the claim if <see cref="RequestClaim.MayBecome"/> allows it.</summary>
    internal static byte[] Update(RequestClaim claim) => [Format, (byte)Operation.Update, .. claim.Encode()];

    /// <summary>The claim in an <see cref="Update"/> command, or null for any other command or register.</summary>
    internal static RequestClaim? ClaimUpdatedBy(RegisterKey key, ReadOnlySpan<byte> command) =>
        key.Kind is KindName && command is [Format, (byte)Operation.Update, ..]
            ? RequestClaim.Decode(key.Text[(KindName.Length + 1)..], command[HeadBytes..])
            : null;

    /// <summary>Replaces the content if it equals the expected one.</summary>
    internal static byte[] Swap(ReadOnlyMemory<byte> expected, byte[] next) =>
    [
        Format, (byte)Operation.Swap,
        .. GroupWire.Encode(expected, static (ReadOnlyMemory<byte> bytes, ref SpanWriter writer) => writer.Bytes(bytes.Span)),
        .. next,
    ];

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        if (RequestRemoval.Is(body))
            return false;
        if (body is not [Format, (byte)Operation.Get or (byte)Operation.Settle or (byte)Operation.Update or (byte)Operation.Swap, ..])
            throw new FormatException($"the command is not known to kind '{KindName}'");
        if (body[1] == (byte)Operation.Get)
            return true;
        _ = RequestTarget.Decode("", body[ContentIn(body)]);
        return false;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        if (RequestRemoval.Is(body.Span))
            return RequestRemoval.Apply(current, body.Span);
        if (!Writes(current, body.Span))
            return Transition.Unchanged(current.Content);

        var content = body[ContentIn(body.Span)];
        return Transition.Changed(content, content);
    }

    private static Range ContentIn(ReadOnlySpan<byte> body) => body[1] == (byte)Operation.Swap ? ExpectedIn(body).End.. : HeadBytes..;

    private static Range ExpectedIn(ReadOnlySpan<byte> swap)
    {
        var reader = new SpanReader(swap);
        reader.Byte("command format");
        reader.Byte("operation");
        return reader.Bytes("expected content", swap.Length);
    }

    private static bool Writes(in Snapshot current, ReadOnlySpan<byte> body) => (Operation)body[1] switch
    {
        Operation.Settle => MaySettle(current, body[HeadBytes..]),
        Operation.Swap => current.Exists && current.Content.Span.SequenceEqual(body[ExpectedIn(body)]),
        Operation.Update => MayUpdate(current, body[HeadBytes..]),
        _ => false,
    };

    private static bool MaySettle(in Snapshot current, ReadOnlySpan<byte> proposed)
    {
        if (!current.Exists)
            return true;

        // A key marker blocks a claim, but a plain target may overwrite it.
        var isPlainTarget = RequestClaim.Decode("", proposed) is null;
        return isPlainTarget && RequestRecord.Of("", effect: null, current.Content.Span).Marker is not null;
    }

    private static bool MayUpdate(in Snapshot current, ReadOnlySpan<byte> proposed)
    {
        if (RequestClaim.Decode("", current.Content.Span) is not { } claim)
            return false;
        return RequestClaim.Decode("", proposed) is { } next && claim.MayBecome(next);
    }
}
