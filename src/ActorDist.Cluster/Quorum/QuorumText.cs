using System.Globalization;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Cluster.Quorum;

/// <summary>The quorum protocol's messages and objects as traces show them.</summary>
internal static class QuorumText
{
    private const int MaxSiblings = 3;

    public static string SubjectOf(QuorumKey key) => $"quorum/{key.Text}";

    /// <summary>Returns null for hinted hand-off and anti-entropy, which belong to no request.</summary>
    public static TracedMessage? Describe(QuorumEnvelope envelope, ReplicaRing ring)
    {
        return envelope.Message switch
        {
            Mint m => Request(m.Key, m.Request, $"mint {Describe(m.Content)} after {ClockText.Of(m.Context.Clock, ring)}", m.StandsFor),
            Store m => Request(m.Key, m.Request, $"store {Describe(m.Object, ring)}", m.HintFor),
            Read m => Request(m.Key, m.Request, "read", m.StandsFor),
            Minted m => Reply(m.Request, $"minted {Describe(m.Object, ring)}"),
            Stored m => Reply(m.Request, "stored"),
            Holding m => Reply(m.Request, $"has {Describe(m.Object, ring)}"),
            Refused m => Reply(m.Request, $"refused: {m.Reason}"),
            _ => null,
        };

        TracedMessage Request(QuorumKey key, long number, string text, ReplicaId? primary) => new(
            SubjectOf(key), $"{envelope.From} {number}", primary is { } id ? $"{text}, in place of {ring.NameOf(id)}" : text, ExpectsReply: true);

        TracedMessage Reply(long number, string text) => new("", $"{envelope.To} {number}", text);
    }

    /// <summary>The siblings with their vector clock, or the value with its timestamp in UTC.</summary>
    public static string Describe(VersionedObject? value, ReplicaRing ring) => value is null ? "nothing"
        : value.Mode != BucketMode.LastWriteWins ? $"{Describe(value.Siblings)} {ClockText.Of(value.Context.Clock, ring)}"
        : string.Create(
            CultureInfo.InvariantCulture, $"{Describe(value.Siblings)} at {TimeSpan.FromMilliseconds(value.Context.WrittenAt.Milliseconds):hh\\:mm\\:ss\\.fff}");

    public static string Describe(IEnumerable<Sibling> siblings) => string.Join(
        " and ", siblings.Take(MaxSiblings + 1).Select((sibling, i) => i < MaxSiblings ? Describe(sibling.Content) : "more").DefaultIfEmpty("nothing"));

    private static string Describe(Content content) => content.IsDeleted ? "a tombstone" : TraceRecorder.Quote(content.Value.Span);
}
