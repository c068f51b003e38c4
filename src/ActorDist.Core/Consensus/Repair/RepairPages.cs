using ActorDist.Core.Consensus.Accepting;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Consensus.Repair.RepairProtocol;

namespace ActorDist.Core.Consensus.Repair;

/// <summary>Reads the disk for repair. Client operations wait meanwhile, so each read is one bounded page.</summary>
internal sealed class RepairPages(IAcceptorStore store, ReplicaOptions options)
{
    public RecordPage<RegisterKey, RegisterRecord> Read(RegisterKey? after) => Read(after, out _);

    public AskDifference Question(Stamp stamp, RegisterKey? after)
    {
        var own = Read(after);
        return new AskDifference(stamp, after, own.Through, [.. own.Records.Select(HashOf)]);
    }

    public AcceptorReply Answer(AskDifference question)
    {
        var own = Read(question.After, out var commit);

        // The answer covers only the keys that are on the pages of both replicas.
        var through = own.Through is null || own.Through > question.Through ? question.Through : own.Through;
        HashSet<ulong> held = [0, .. question.Held];
        var differing = own.Records.TakeWhile(pair => !(pair.Key > through)).Where(pair => !held.Contains(HashOf(pair)))
            .Select(pair => new PagedRegister(pair.Key, pair.Value.Accepted, pair.Value.State));
        var page = new Page(question.After, [.. differing], through, store.Meta.Floor);
        return new AcceptorReply(new Difference(question.Asked, page), commit);
    }

    private static ulong HashOf(KeyValuePair<RegisterKey, RegisterRecord> pair) => RegisterDigest.HashOf(pair.Key, pair.Value.Accepted);

    /// <summary>Reads one page of records. It is larger than a page of the state copy, because most of it is usually not sent.</summary>
    private RecordPage<RegisterKey, RegisterRecord> Read(RegisterKey? after, out long commit)
    {
        var page = new RecordPage<RegisterKey, RegisterRecord>(
            2 * options.PageRegisters, 8L * options.PageBytes, record => record.State.Length);
        commit = store.Fill(page, after);
        return page;
    }
}
