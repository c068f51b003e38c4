using System.Runtime.InteropServices;

namespace ActorDist.Core.Crdts.Text;

/// <summary>Exports a sequence's operations as batches for other replicas.</summary>
/// <param name="sequence">The sequence, which does not change meanwhile.</param>
internal sealed class SequenceOperations(TextSequence sequence)
{
    private static readonly string Blanks = new(' ', Piece.MaxLength);

    /// <summary>
    /// Replaces deleted characters with spaces, which compress well. They never become visible, because a batch is applied atomically and
    /// includes their deletion.
    /// </summary>
    public bool BlanksDeleted { get; init; }

    /// <summary>The operations that a peer lacks, in local arrival order.</summary>
    /// <param name="known">The peer's operation count for each local origin index.</param>
    /// <param name="limit">Only this many of the earliest arrivals are considered.</param>
    public TextBatch Since(ReadOnlySpan<int> known, long limit = long.MaxValue)
    {
        var batch = new TextBatch();
        var names = new int[sequence.Agents.Length];
        Array.Fill(names, -1);
        var next = new int[sequence.Agents.Length];
        var missing = 0L;
        for (var i = 0; i < next.Length; i++)
        {
            next[i] = sequence.Agents[i].Next;
            missing += Math.Max(next[i] - known[i], 0);
        }

        // Walk back to the first arrival that the peer lacks, then collect forward from there.
        var first = sequence.Arrivals.Length;
        while (missing > 0)
        {
            var arrival = sequence.Arrivals[--first];
            next[arrival.Agent] -= arrival.Count;
            missing -= Math.Min(arrival.Count, Math.Max(next[arrival.Agent] + arrival.Count - known[arrival.Agent], 0));
        }

        var readers = new LogReader[sequence.Agents.Length];
        var total = sequence.Operations;
        for (var i = first; i < sequence.Arrivals.Length; i++)
            total -= sequence.Arrivals[i].Count;
        for (var i = first; i < sequence.Arrivals.Length && total < limit; i++)
        {
            var (agent, count) = sequence.Arrivals[i];
            count = (int)Math.Min(count, limit - total);
            total += count;
            var from = Math.Max(next[agent], known[agent]);
            next[agent] += count;
            if (from < next[agent])
                Collect(batch, names, ref readers[agent], agent, from, next[agent]);
        }

        return batch;
    }

    /// <summary>
    /// All operations in a canonical order. Origins take turns in sorted order, each emitting runs until one lacks a dependency. This
    /// terminates without splitting runs: an insertion depends only on operations before its first character, and only the same origin's
    /// later operations depend on a deletion.
    /// </summary>
    public TextBatch InOrder()
    {
        var order = Enumerable.Range(0, sequence.Agents.Length).Where(agent => sequence.Agents[agent].Next > 0).OrderBy(agent => sequence.Agents[agent].Origin).ToArray();
        var turns = new (TextBatch Own, int Run)[sequence.Agents.Length];
        foreach (var agent in order)
        {
            var (own, names, reader) = (new TextBatch(), new int[sequence.Agents.Length], default(LogReader));
            Array.Fill(names, -1);
            Collect(own, names, ref reader, agent, 0, sequence.Agents[agent].Next);
            turns[agent] = (own, 0);
        }

        var batch = new TextBatch();
        var come = new int[sequence.Agents.Length];
        var missing = order.Sum(agent => turns[agent].Own.Runs.Length);
        for (var before = missing + 1; missing > 0;)
        {
            if (before == missing)
                throw new InvalidOperationException("text: operations build on each other in a circle");
            before = missing;
            foreach (var agent in order)
            {
                ref var turn = ref turns[agent];
                for (; turn.Run < turn.Own.Runs.Length && TryMove(turn.Own, turn.Own.Runs[turn.Run], batch, come); turn.Run++)
                    missing--;
            }
        }

        return batch;
    }

    /// <summary>Appends a run to the output batch if its dependencies have been emitted.</summary>
    private bool TryMove(TextBatch own, TextRun run, TextBatch batch, int[] come)
    {
        var last = run.IsDelete ? run.Left with { Seq = run.Left.Seq + run.Length - 1 } : run.Left;
        if (!HasCome(own, last, come) || !run.IsDelete && !HasCome(own, run.Right, come))
            return false;
        come[sequence.FindAgent(own.Origins[run.Agent])] = run.End;
        var text = run.IsDelete ? default : own.Text.Slice(run.Text, run.Length);
        run.Agent = batch.AgentOf(own.Origins[run.Agent]);
        run.Left = Renamed(own, run.Left, batch);
        if (!run.IsDelete)
            run.Right = Renamed(own, run.Right, batch);
        batch.Add(run, text);
        return true;
    }

    private bool HasCome(TextBatch own, CharId id, int[] come) => id.IsEdge || id.Seq < come[sequence.FindAgent(own.Origins[id.Agent])];

    private static CharId Renamed(TextBatch own, CharId id, TextBatch batch) =>
        id.IsEdge ? id : id with { Agent = batch.AgentOf(own.Origins[id.Agent]) };

    private void Collect(TextBatch batch, int[] names, ref LogReader reader, int agent, int from, int to)
    {
        var log = sequence.Agents[agent];
        if (!reader.IsOpen)
            reader = new LogReader(log.PieceAt(from, sequence.Handles), log.DeletionAt(from));
        while (from < to)
        {
            if (reader.Piece >= 0 && sequence.Handles[reader.Piece].Seq <= from)
            {
                ref readonly var piece = ref sequence.Handles[reader.Piece];
                var offset = from - piece.Seq;
                var end = Math.Min(piece.End, to);
                var left = offset == 0 ? piece.Left : new CharId(agent, from - 1);
                var run = new TextRun
                {
                    Agent = NameIn(batch, names, agent),
                    Seq = from,
                    Length = end - from,
                    Left = Translate(batch, names, left),
                    Right = Translate(batch, names, piece.Right),
                };
                batch.Add(run, BlanksDeleted && piece.IsDeleted ? Blanks.AsSpan(0, end - from) : log.Text(piece.Text + offset, end - from));
                from = end;
                if (from == piece.End)
                    reader.Piece = piece.Next;
            }
            else
            {
                var deletion = log.Deletions[reader.Deletion];
                var end = Math.Min(deletion.End, to);
                var part = deletion.Slice(from, end);
                var run = new TextRun
                {
                    Agent = NameIn(batch, names, agent),
                    Seq = from,
                    Length = end - from,
                    IsDelete = true,
                    IsBackward = part.IsBackward,
                    Left = Translate(batch, names, part.Target),
                };
                batch.Add(run, default);
                from = end;
                if (from == deletion.End)
                    reader.Deletion++;
            }
        }
    }

    private int NameIn(TextBatch batch, int[] names, int agent)
    {
        if (names[agent] < 0)
            names[agent] = batch.AgentOf(sequence.Agents[agent].Origin);
        return names[agent];
    }

    private CharId Translate(TextBatch batch, int[] names, CharId id) => id.IsEdge ? id : new CharId(NameIn(batch, names, id.Agent), id.Seq);

    /// <summary>A read position in an origin's log.</summary>
    [StructLayout(LayoutKind.Auto)]
    private struct LogReader(int piece, int deletion)
    {
        public int Piece = piece;
        public int Deletion = deletion;
        public bool IsOpen = true;
    }
}
