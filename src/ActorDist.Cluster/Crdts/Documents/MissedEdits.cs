using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>The edits after a version of a text, rebuilt from the CRDT.</summary>
/// <param name="Splices">The edits in order. Inserted characters that a later splice deletes may be spaces.</param>
/// <param name="FirstIsLocal">Whether the first splice is an insertion, and the next edit of the version's origin. If the client's
/// unconfirmed insertion was applied, that splice starts with it.</param>
internal sealed record MissedEdits(IReadOnlyList<TextSplice> Splices, bool FirstIsLocal)
{
    /// <summary>Returns null if the version is not in the state's history.</summary>
    public static MissedEdits? Since(DocumentVersion seen, TextState state)
    {
        if (!state.Version.Descends(seen.Clock))
            return null;
        var current = state.ToDocument(default);
        var past = new TextDocument(default);
        if (past.Apply(Until(seen.Clock, current.Collect(VectorClock.Empty)), splices: null).Missing is not null)
            return null;

        // An insertion that depends on unseen operations is not the client's, and adds no splice here.
        List<TextSplice> splices = [];
        var local = current.Collect(state.Version.Without(seen.Origin).Merge(seen.Clock));
        if (local.Runs is [{ IsDelete: false } next, ..])
            past.Apply(Until(VectorClock.Of(new Dot(seen.Origin, (ulong)next.End)), local), splices);
        var firstIsLocal = splices.Count > 0;
        past.Merge(current, splices);
        return new MissedEdits(splices, firstIsLocal);
    }

    private static TextBatch Until(VectorClock version, TextBatch all)
    {
        var batch = new TextBatch();
        foreach (var origin in all.Origins)
            batch.AgentOf(origin);
        foreach (var run in all.Runs)
        {
            var length = Math.Min(run.Length, (int)version[all.Origins[run.Agent]] - run.Seq);
            if (length <= 0)
                continue;
            if (run.IsDelete)
            {
                var part = new DeletedRun(run.Seq, run.Length, run.Left, run.IsBackward).Slice(run.Seq, run.Seq + length);
                batch.Add(run with { Length = length, Left = part.Target, IsBackward = part.IsBackward }, default);
            }
            else
            {
                batch.Add(run with { Length = length }, all.Text.Slice(run.Text, length));
            }
        }

        return batch;
    }
}
