using System.Collections.Immutable;
using System.Numerics;
using System.Text;

namespace ActorDist.Core.Consensus;

/// <summary>
/// The named set of replicas over which quorums are counted. Changes only by consensus: from a stable configuration through a
/// joint one, in which both sets must agree, to the next stable one (Ongaro and Ousterhout, "In Search of an Understandable
/// Consensus Algorithm", section 6). Votes are bits by the position in <see cref="Members"/>.
/// </summary>
public sealed class Configuration
{
    /// <summary>Maximum number of replicas in one configuration, old and new together.</summary>
    public const int MaxMembers = 16;

    /// <summary>Longest name of a member, in UTF-8 bytes.</summary>
    public const int MaxNameBytes = 40;

    private readonly uint _old;
    private readonly uint _new;

    private Configuration(long epoch, ImmutableArray<Member> members, uint oldSet, uint newSet)
    {
        Epoch = epoch;
        Members = members;
        _old = oldSet;
        _new = newSet;
    }

    /// <summary>The empty configuration with epoch 0, used before bootstrap. It has no quorum.</summary>
    public static Configuration None { get; } = new(0, [], 0, 0);

    /// <summary>Rises by one with each change; messages of another epoch are refused.</summary>
    public long Epoch { get; }

    /// <summary>All replicas of the old and the new set, in the order of their IDs.</summary>
    public ImmutableArray<Member> Members { get; }

    /// <summary>Whether two sets must agree.</summary>
    public bool IsJoint => _old != _new;

    /// <summary>Every member's bit.</summary>
    public uint All => _old | _new;

    /// <summary>The outgoing set, or the only set of a stable configuration.</summary>
    public IEnumerable<Member> Old => Select(_old);

    /// <summary>The incoming set, or the only set of a stable configuration.</summary>
    public IEnumerable<Member> New => Select(_new);

    /// <summary>Whether two sets have the same replicas, in whatever order.</summary>
    public static bool AreSame(IEnumerable<Member> left, IEnumerable<Member> right) =>
        left.Select(member => member.Id).ToHashSet().SetEquals(right.Select(member => member.Id));

    /// <summary>Creates a stable configuration.</summary>
    public static Configuration Stable(long epoch, IEnumerable<Member> members)
    {
        var ordered = Order(members);
        var all = (1u << ordered.Length) - 1;
        return new Configuration(epoch, ordered, all, all);
    }

    /// <summary>Creates a joint configuration for the transition between two replica sets.</summary>
    public static Configuration Joint(long epoch, IEnumerable<Member> from, IEnumerable<Member> to)
    {
        var oldMembers = from.ToArray();
        var newMembers = to.ToArray();
        var ordered = Order(oldMembers.Union(newMembers));
        return new Configuration(epoch, ordered, Mask(ordered, oldMembers), Mask(ordered, newMembers));
    }

    /// <summary>Position of a replica among the members, or -1.</summary>
    public int IndexOf(ReplicaId replica)
    {
        for (var i = 0; i < Members.Length; i++)
        {
            if (Members[i].Id == replica)
                return i;
        }

        return -1;
    }

    /// <summary>A replica's vote, or 0 if it is not a member.</summary>
    internal uint BitOf(ReplicaId replica)
    {
        var index = IndexOf(replica);
        return index < 0 ? 0 : 1u << index;
    }

    /// <summary>Whether the votes hold a majority of every active set.</summary>
    public bool IsMajority(uint votes) => IsMajority(votes, _old) && IsMajority(votes, _new);

    /// <summary>Whether the votes hold a majority of the old set.</summary>
    public bool IsOldMajority(uint votes) => IsMajority(votes, _old);

    /// <summary>Whether the votes hold a majority of the new set.</summary>
    public bool IsNewMajority(uint votes) => IsMajority(votes, _new);

    /// <summary>
    /// The replicas that must copy every register before the old set is retired. Added replicas always must. If the new majority is smaller
    /// than the old one, it could miss every replica that accepted a value, so the whole new set must copy.
    /// </summary>
    public uint MustCopy()
    {
        if (!IsJoint)
            return 0;
        if (MajorityOf(_new) < MajorityOf(_old))
            return _new;
        return _new & ~_old;
    }

    /// <summary>Whether the replica belongs to the old set.</summary>
    public bool IsInOld(ReplicaId replica) => (_old & BitOf(replica)) != 0;

    /// <summary>The epoch and the member names.</summary>
    public override string ToString() => IsJoint
        ? $"epoch {Epoch}: {Names(Old)} -> {Names(New)}"
        : $"epoch {Epoch}: {Names(New)}";

    private static string Names(IEnumerable<Member> members) =>
        "{" + string.Join(", ", members.Select(member => member.Name)) + "}";

    private static ImmutableArray<Member> Order(IEnumerable<Member> members)
    {
        ImmutableArray<Member> ordered = [.. members.OrderBy(member => member.Id)];
        for (var i = 0; i < ordered.Length; i++)
        {
            if (Encoding.UTF8.GetByteCount(ordered[i].Name) > MaxNameBytes)
                throw new ArgumentException($"name '{ordered[i].Name}' is longer than {MaxNameBytes} bytes", nameof(members));
            if (i > 0 && ordered[i].Id == ordered[i - 1].Id)
                throw new ArgumentException($"replica {ordered[i].Id} appears twice", nameof(members));
        }

        if (ordered.Length is 0 or > MaxMembers)
            throw new ArgumentException($"{ordered.Length} replicas; 1 to {MaxMembers} are possible", nameof(members));
        return ordered;
    }

    private static uint Mask(ImmutableArray<Member> ordered, Member[] members) =>
        members.Aggregate(0u, (mask, member) => mask | 1u << ordered.IndexOf(member));

    private static int MajorityOf(uint set) => BitOperations.PopCount(set) / 2 + 1;

    private static bool IsMajority(uint votes, uint set) => set != 0 && BitOperations.PopCount(votes & set) >= MajorityOf(set);

    private IEnumerable<Member> Select(uint set)
    {
        for (var i = 0; i < Members.Length; i++)
        {
            if ((set >> i & 1) != 0)
                yield return Members[i];
        }
    }
}
