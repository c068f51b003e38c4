using ActorDist.Core.Consensus;

namespace ActorDist.Node.Capabilities.Playgrounds;

/// <summary>One of Core's replicas with its own clock and a disk in memory. The disk syncs at once and survives a crash.</summary>
internal abstract class PlaygroundNode(Member self)
{
    protected const string Cluster = "playground";

    /// <summary>Milliseconds. A request times out after a few resends.</summary>
    protected const long RequestTimeout = 1000;

    public static Member[] Members { get; } = [.. Enumerable.Range(1, 3).Select(number => new Member(new ReplicaId(0, (ulong)number), $"n{number}"))];

    public Member Self => self;

    public bool IsUp { get; set; } = true;

    public abstract string Disk { get; }

    /// <summary>The requests in progress, which a crash loses.</summary>
    public abstract string Memory { get; }

    public abstract bool HasTimer { get; }

    /// <summary>Creates a new replica on the same disk.</summary>
    public abstract void Start();

    /// <summary>Writes a value, or reads if it is null.</summary>
    public abstract void Submit(string? value);

    public abstract void Receive(object envelope);

    /// <summary>Advances this node's clock to its next deadline.</summary>
    public abstract void Tick();

    public abstract IReadOnlyList<Output> TakeOutputs();

    /// <summary>Describes the global state, based on the disks of all nodes.</summary>
    public abstract string Summarize(IReadOnlyList<PlaygroundNode> all);

    protected static Output Reply(object? written, OutcomeKind outcome, Func<string> read) => new(
        To: null,
        written is null && outcome == OutcomeKind.Done ? $"read: {read()}"
            : $"{(written is null ? "read" : $"write \"{written}\"")}: {outcome.ToString().ToLowerInvariant()}",
        Envelope: null);

    /// <summary>A message, or a reply to the client if <paramref name="To"/> is null.</summary>
    public sealed record Output(ReplicaId? To, string Text, object? Envelope);
}
