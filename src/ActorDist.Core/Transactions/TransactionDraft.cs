using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Core.Transactions;

/// <summary>The registers of a transaction as it read them, with what its steps make of them. Nothing outside is touched until it commits.</summary>
/// <param name="read">The registers, by key.</param>
/// <param name="isolation">What it may see of others.</param>
public sealed class TransactionDraft(IReadOnlyDictionary<string, RegisterState> read, Isolation isolation = default)
{
    private static readonly RegisterStateMachine Machine = new();
    private readonly Dictionary<string, PlannedWrite> _writes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _held = new(StringComparer.Ordinal);

    /// <summary>What is to be written.</summary>
    public IReadOnlyDictionary<string, PlannedWrite> Writes => _writes;

    /// <summary>How much that is.</summary>
    public int Bytes => _writes.Values.Sum(write => write.Content.Length);

    /// <summary>A register as the steps so far have made it; its version is that of before, or of what it saw planned.</summary>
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

    /// <summary>The registers that must vote, with their stamps: what it writes, and what it rests on.</summary>
    public IReadOnlyList<Participant> Participants =>
    [
        .. read.Where(one => _writes.ContainsKey(one.Key) || _held.Contains(one.Key) || isolation.Holds(one.Key))
            .Select(one => new Participant(one.Key, StampOf(one.Value), _writes.ContainsKey(one.Key))),
    ];

    /// <summary>The version of a register once all this is committed; 0 where it does not exist then.</summary>
    public long VersionAfter(string key) => this[key] is { Exists: true } after ? after.Version + (_writes.ContainsKey(key) ? 1 : 0) : 0;

    /// <summary>The registers as they are once all this is committed: what a transaction finds that commits together with this one, after it.</summary>
    public IReadOnlyDictionary<string, RegisterState> After() => read.ToDictionary(
        one => one.Key,
        one => _writes.TryGetValue(one.Key, out var write)
            ? new RegisterState(one.Value.Version + 1, one.Value.Forgotten, write.Exists, write.Content, [])
            : one.Value,
        StringComparer.Ordinal);

    /// <summary>A register's stamp.</summary>
    public static Stamp StampOf(RegisterState state) =>
        new(state.Version, state.Locks?.Fence ?? 0) { WasAbsent = !state.Exists && state.Version > 0 };

    /// <summary>Carries a command of kind <c>register</c> out on the draft.</summary>
    public RegisterReply Apply(string key, ReadOnlyMemory<byte> command)
    {
        var transition = Machine.Apply(this[key], command);
        if (transition.Kind != TransitionKind.Unchanged)
            Write(key, new PlannedWrite(transition.Kind == TransitionKind.Changed, transition.Content));
        return RegisterReply.Decode(transition.Reply);
    }

    /// <summary>A register that was only read must stay as it is until the transaction commits, whatever its level says.</summary>
    public void Hold(string key) => _held.Add(key);

    /// <summary>Plans a write.</summary>
    public void Write(string key, PlannedWrite write) => _writes[key] = write;
}
