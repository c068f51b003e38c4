using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Core.Transactions;

/// <summary>A transaction's read set and buffered writes. It has no effect until the transaction commits.</summary>
/// <param name="read">The registers as read, by key.</param>
/// <param name="isolation">The isolation level.</param>
internal sealed class TransactionDraft(IReadOnlyDictionary<string, RegisterState> read, Isolation isolation = default)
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
            if (_writes.TryGetValue(key, out var write))
                return new Snapshot(state.Version, write.Exists, write.Content);
            if (isolation.SeesPlans() && state.Locks?.Writer is { Write: { } uncommitted } writer)
                return new Snapshot(state.Version + writer.Count, uncommitted.Exists, uncommitted.Content);
            return new Snapshot(state.Version, state.Exists, state.Content);
        }
    }

    /// <summary>The registers that must vote: those written, and those whose reads must be validated.</summary>
    public IReadOnlyList<Participant> Participants =>
    [
        .. read.Where(register => MustVote(register.Key))
            .Select(register => new Participant(register.Key, StampOf(register.Value), _writes.ContainsKey(register.Key))),
    ];

    /// <summary>A register's version after the commit, or 0 if it will not exist.</summary>
    public long VersionAfter(string key)
    {
        var register = this[key];
        if (!register.Exists)
            return 0;
        return _writes.ContainsKey(key) ? register.Version + 1 : register.Version;
    }

    /// <summary>The registers after the commit, as seen by the next transaction in the same batch.</summary>
    public IReadOnlyDictionary<string, RegisterState> After() =>
        read.ToDictionary(register => register.Key, register => StateAfter(register.Key, register.Value), StringComparer.Ordinal);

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

    private bool MustVote(string key) => _writes.ContainsKey(key) || _held.Contains(key) || isolation.Holds(key);

    private RegisterState StateAfter(string key, RegisterState before)
    {
        if (!_writes.TryGetValue(key, out var write))
            return before;
        return new RegisterState(before.Version + 1, before.Forgotten, write.Exists, write.Content, []);
    }
}
