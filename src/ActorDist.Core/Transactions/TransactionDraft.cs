using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Core.Transactions;

/// <summary>A transaction's read set and buffered writes. It has no effect until the transaction commits.</summary>
/// <param name="read">The registers as read, by key.</param>
/// <param name="isolation">The isolation level.</param>
public sealed class TransactionDraft(IReadOnlyDictionary<string, RegisterState> read, Isolation isolation = default)
{
    private static readonly RegisterStateMachine Machine = new();
    private readonly Dictionary<string, PlannedWrite> _writes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _held = new(StringComparer.Ordinal);

    /// <summary>The buffered writes, by key.</summary>
    public IReadOnlyDictionary<string, PlannedWrite> Writes => _writes;

    /// <summary>The total bytes of the buffered writes.</summary>
    public int Bytes => _writes.Values.Sum(write => write.Content.Length);

    /// <summary>A register with the buffered writes applied. Its version is the one read, or that of a visible uncommitted write.</summary>
    public Snapshot this[string key]
    {
        get
        {
            var state = read[key];
            return _writes.TryGetValue(key, out var write) ? new Snapshot(state.Version, write.Exists, write.Content)
                : isolation.SeesPlans() && state.Locks?.Writer is { Write: { } plan } writer ? new Snapshot(state.Version + writer.Count, plan.Exists, plan.Content)
                : new Snapshot(state.Version, state.Exists, state.Content);
        }
    }

    /// <summary>The registers that must vote: those written, and those whose reads must be validated.</summary>
    public IReadOnlyList<Participant> Participants =>
    [
        .. read.Where(one => _writes.ContainsKey(one.Key) || _held.Contains(one.Key) || isolation.Holds(one.Key))
            .Select(one => new Participant(one.Key, StampOf(one.Value), _writes.ContainsKey(one.Key))),
    ];

    /// <summary>A register's version after the commit, or 0 if it will not exist.</summary>
    public long VersionAfter(string key) => this[key] is { Exists: true } after ? after.Version + (_writes.ContainsKey(key) ? 1 : 0) : 0;

    /// <summary>The registers after the commit, as seen by the next transaction in the same batch.</summary>
    public IReadOnlyDictionary<string, RegisterState> After() => read.ToDictionary(
        one => one.Key,
        one => _writes.TryGetValue(one.Key, out var write)
            ? new RegisterState(one.Value.Version + 1, one.Value.Forgotten, write.Exists, write.Content, [])
            : one.Value,
        StringComparer.Ordinal);

    /// <summary>A register's stamp.</summary>
    public static Stamp StampOf(RegisterState state) =>
        new(state.Version, state.Locks?.Fence ?? 0) { WasAbsent = !state.Exists && state.Version > 0 };

    /// <summary>Applies a command of kind <c>register</c> to the draft.</summary>
    public RegisterReply Apply(string key, ReadOnlyMemory<byte> command)
    {
        var transition = Machine.Apply(this[key], command);
        if (transition.Kind != TransitionKind.Unchanged)
            Write(key, new PlannedWrite(transition.Kind == TransitionKind.Changed, transition.Content));
        return RegisterReply.Decode(transition.Reply);
    }

    /// <summary>Requires a read register to stay unchanged until the commit, regardless of the isolation level.</summary>
    public void Hold(string key) => _held.Add(key);

    /// <summary>Buffers a write.</summary>
    public void Write(string key, PlannedWrite write) => _writes[key] = write;
}
