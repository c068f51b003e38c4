using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.Requests;

/// <summary>Kind <c>request-target</c>: under each request ID the first target that was settled. Every command is answered by the one that stands.</summary>
public sealed class RequestTargetStateMachine : IStateMachine
{
    /// <summary>First part of the keys: <c>request-target/ID</c>.</summary>
    public const string KindName = "request-target";

    private const byte Format = 1;
    private const int HeadBytes = 2;

    private enum Operation : byte
    {
        Get,
        Settle,
        Update = 3,
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>The register of a request.</summary>
    public static RegisterKey KeyOf(string requestId) => new(KindName, requestId);

    /// <summary>Reads the target; answered by nothing where there is none.</summary>
    public static byte[] Get() => [Format, (byte)Operation.Get];

    /// <summary>Makes a target the one that stands, unless one does.</summary>
    public static byte[] Settle(RequestTarget target) => [Format, (byte)Operation.Settle, .. target.Encode()];

    /// <summary>Stores a claim if the register is empty.</summary>
    internal static byte[] Claim(RequestClaim claim) => [Format, (byte)Operation.Settle, .. claim.Encode()];

    /// <summary>Replaces the claim if <see cref="RequestClaim.MayBecome"/> allows it.</summary>
    internal static byte[] Update(RequestClaim claim) => [Format, (byte)Operation.Update, .. claim.Encode()];

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        if (RequestRemoval.Is(body))
            return false;
        if (body is not [Format, (byte)Operation.Get or (byte)Operation.Settle or (byte)Operation.Update, ..])
            throw new FormatException($"the command is not known to kind '{KindName}'");
        if (body[1] == (byte)Operation.Get)
            return true;
        _ = RequestTarget.Decode("", body[HeadBytes..]);
        return false;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body) =>
        RequestRemoval.Is(body.Span) ? RequestRemoval.Apply(current, body.Span)
        : Writes(current, body.Span) ? Transition.Changed(body[HeadBytes..], body[HeadBytes..])
        : Transition.Unchanged(current.Content);

    private static bool Writes(in Snapshot current, ReadOnlySpan<byte> body) => (Operation)body[1] switch
    {
        Operation.Settle => !current.Exists,
        Operation.Update => RequestClaim.Decode("", current.Content.Span) is { } claim
            && RequestClaim.Decode("", body[HeadBytes..]) is { } next && claim.MayBecome(next),
        _ => false,
    };
}
