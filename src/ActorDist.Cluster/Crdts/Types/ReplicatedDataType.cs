using System.Text.Json.Nodes;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>A state-based type, replicated by Akka.DistributedData.</summary>
/// <param name="name">The type name, such as <c>aw-set</c>.</param>
/// <param name="description">A short description, including how conflicts are resolved.</param>
/// <param name="acts">The supported operations.</param>
/// <param name="parts">The number of replicator keys per CRDT. Sets are split by element hash, so that a large set is sent and stored in
/// small pieces.</param>
internal abstract class ReplicatedDataType(string name, string description, IReadOnlyList<string> acts, int parts = 1)
    : CrdtType(name, description, acts)
{
    /// <summary>The number of replicator keys per CRDT.</summary>
    public int Parts => parts;

    /// <summary>Returns the replicator key of one part of a CRDT.</summary>
    /// <param name="name">The CRDT's name.</param>
    /// <param name="part">The zero-based index, less than <see cref="Parts"/>.</param>
    public string KeyOf(string name, int part) => parts == 1 ? $"{CrdtName.Prefix}{Name}/{name}" : $"{CrdtName.Prefix}{Name}/{name}/{part}";

    /// <summary>Returns the initial state.</summary>
    public abstract IReplicatedData Empty(UniqueAddress node);

    /// <summary>Returns the index of the part that an update affects.</summary>
    /// <exception cref="CrdtRefusedException">The operation is unsupported, or the element is missing.</exception>
    public int PartOf(CrdtChange change)
    {
        Require(change);
        return parts == 1 ? 0 : (int)(ElementHash.Of(change.Need(change.Element, "element")) % (uint)parts);
    }

    /// <summary>Applies an update to a part.</summary>
    /// <exception cref="CrdtRefusedException">The update is invalid, or the state does not allow it.</exception>
    public abstract IReplicatedData Change(IReplicatedData part, CrdtChange change, ChangeContext context);

    /// <summary>
    /// Throws if an update grows a part beyond the limit. A part that merges have pushed over the limit may still shrink.
    /// </summary>
    private protected void RequireSize(CrdtChange change, long bytes, int limit, Func<long> before)
    {
        if (bytes <= limit || bytes <= before())
            return;
        var grown = parts == 1 ? $"the {Name}" : $"one of the {Name}'s {parts} parts";
        throw new CrdtRefusedException(
            CrdtRefusal.TooLarge,
            $"the update has {change.TextBytes} bytes of UTF-8, and would bring {grown} to {bytes} bytes with its metadata; "
                + $"the limit is {limit} (actordist.crdts.max-state)");
    }

    /// <summary>The approximate bytes of a part, for types that estimate them. Otherwise 0.</summary>
    internal virtual long SizeOf(IReplicatedData part) => 0;

    /// <summary>Computes the CRDT's value from its parts.</summary>
    public abstract JsonNode Value(IReadOnlyList<IReplicatedData> parts);

    /// <summary>Returns a part's internal state, which explains its merge results.</summary>
    /// <param name="part">The part.</param>
    /// <param name="members">The current members. The state may mention one that has never changed it.</param>
    /// <param name="nameOf">Returns the display name of a node incarnation.</param>
    public abstract JsonObject Raw(IReplicatedData part, IEnumerable<UniqueAddress> members, Func<UniqueAddress, string> nameOf);

    /// <summary>
    /// Returns a part's counter for each node incarnation. A counter rises when that node changes the part. Empty if the type has no such
    /// counters.
    /// </summary>
    public abstract IReadOnlyDictionary<UniqueAddress, ulong> Progress(IReplicatedData part);
}
