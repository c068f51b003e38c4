namespace ActorDist.Core.StateMachines;

/// <summary>Result of one application of a command.</summary>
/// <param name="Kind">What happened to the content.</param>
/// <param name="Content">New content when changed.</param>
/// <param name="Reply">Answer to the client in the kind's own encoding; keep it short if it is stored with the operation ID.</param>
internal readonly record struct Transition(TransitionKind Kind, ReadOnlyMemory<byte> Content, ReadOnlyMemory<byte> Reply)
{
    /// <summary>
    /// The expected number of immediate follow-up commands. Null means one, the client's next. A busy register's next round waits briefly
    /// for them. This affects only performance.
    /// </summary>
    public int? Sequels { get; init; }

    /// <summary>A read or a rejection.</summary>
    public static Transition Unchanged(ReadOnlyMemory<byte> reply) => new(TransitionKind.Unchanged, default, reply);

    /// <summary>New content.</summary>
    public static Transition Changed(ReadOnlyMemory<byte> content, ReadOnlyMemory<byte> reply) =>
        new(TransitionKind.Changed, content, reply);

    /// <summary>A tombstone.</summary>
    public static Transition Deleted(ReadOnlyMemory<byte> reply) => new(TransitionKind.Deleted, default, reply);
}
