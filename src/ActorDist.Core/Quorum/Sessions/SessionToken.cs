using System.Buffers.Text;
using ActorDist.Core.Quorum.Objects;

namespace ActorDist.Core.Quorum;

/// <summary>
/// Records the version of a key that a session has seen. The client sends its latest token with each request, so any node can enforce the
/// guarantees without session state. The token is bound to a cluster and a key. Its checksum detects corruption but not forgery. It cannot
/// serve as a <see cref="ContextToken"/>, because a put would then replace values that the client never read.
/// </summary>
/// <param name="Bytes">The token: version, guarantees, and unless nothing was seen yet mode, scope, history, checksum.</param>
public readonly record struct SessionToken(ReadOnlyMemory<byte> Bytes)
{
    private const string What = "session";
    private const byte Version = 0x80;
    private const int HeadBytes = 2;

    /// <summary>The keywords that start a session, with their guarantees.</summary>
    private static readonly Dictionary<string, SessionGuarantees> Words = new(StringComparer.Ordinal)
    {
        ["new"] = SessionGuarantees.All,
        ["read-your-writes"] = SessionGuarantees.ReadYourWrites,
        ["monotonic-reads"] = SessionGuarantees.MonotonicReads,
    };

    /// <summary>The session's guarantees.</summary>
    public SessionGuarantees Guarantees => Bytes.Length > 1 ? (SessionGuarantees)Bytes.Span[1] : SessionGuarantees.None;

    /// <summary>Starts a session. The token is valid for any key.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The guarantees are empty or unknown.</exception>
    public static SessionToken New(SessionGuarantees guarantees)
    {
        if (!IsKnown(guarantees))
            throw new ArgumentOutOfRangeException(
                nameof(guarantees), guarantees, "a session requires read-your-writes, monotonic reads, or both");
        return new SessionToken(new[] { Version, (byte)guarantees });
    }

    /// <summary>Encodes a session's guarantees and its causal context for one key as a token.</summary>
    public static SessionToken Issue(SessionGuarantees guarantees, string cluster, QuorumKey key, BucketMode mode, CausalContext seen) =>
        new(CausalTokenEncoding.Write([Version, (byte)guarantees], cluster, key, mode, seen));

    /// <summary>Decodes the session's causal context.</summary>
    /// <exception cref="FormatException">The token is corrupt, has an unsupported version, or belongs to another cluster, key or
    /// mode.</exception>
    public CausalContext Read(string cluster, QuorumKey key, BucketMode mode)
    {
        var bytes = Bytes.Span;
        var seen = bytes.Length == HeadBytes && bytes[0] == Version
            ? CausalContext.None
            : CausalTokenEncoding.Read(What, HeadBytes, Version, bytes, cluster, key, mode);
        return IsKnown(Guarantees) ? seen : throw new FormatException($"{What}: guarantees {(byte)Guarantees} are not known");
    }

    /// <summary>Reads the text form, or one of the words that begin a session: new, read-your-writes, monotonic-reads.</summary>
    /// <exception cref="FormatException">The text is neither.</exception>
    public static SessionToken Parse(string text)
    {
        if (Words.TryGetValue(text, out var guarantees))
            return New(guarantees);
        if (text.Length == 0 || !Base64Url.IsValid(text))
            throw new FormatException($"{What}: neither one of {string.Join(", ", Words.Keys)} nor base64url");
        return new SessionToken(Base64Url.DecodeFromChars(text));
    }

    /// <summary>The text form, base64url.</summary>
    public override string ToString() => Base64Url.EncodeToString(Bytes.Span);

    /// <inheritdoc/>
    public bool Equals(SessionToken other) => Bytes.Span.SequenceEqual(other.Bytes.Span);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)StableHash.Of(Bytes.Span);

    private static bool IsKnown(SessionGuarantees guarantees) =>
        guarantees != SessionGuarantees.None && (guarantees & ~SessionGuarantees.All) == SessionGuarantees.None;
}
