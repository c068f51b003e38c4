using ActorDist.Core.Consensus;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation.World;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Course.Experiments.Consensus;

/// <summary>Draws the first ballots of a duel without backoff, then the results with and without it.</summary>
internal static class DuelTimeline
{
    private const int Ballots = 5, BallotsInDiagram = 3;
    private const double SecondsOnScreen = 14;
    private const string Acceptor = "n3", Chart = "Ballots started";

    public static void Draw(Timeline timeline, int seed, DuelResult without, DuelResult longestWith)
    {
        var (started, marks, rows) = (new List<Ballot>(), new List<Mark>(), new List<SequenceRow>());
        var end = (Duel.Run(seed, _ => new AtOnce(), Ballots, Sent).Milliseconds + 0.5) / 1000;

        // Insert the playback speed first, because a live player starts playing as soon as it gets any marks.
        marks.InsertRange(0, [
            new Mark(0, MarkKind.Pace, "", Value: end / SecondsOnScreen),
            new Mark(0, MarkKind.Caption, "A ballot is a numbered attempt: prepare, then accept. A node that has promised a ballot rejects all lower ones."),
            .. ((string[])["n1", "n2", Acceptor]).Select(node => new Mark(0, MarkKind.Process, node, Text: "up")),
            new Mark(0, MarkKind.Sequence, $"The first {BallotsInDiagram} ballots at {Acceptor}, without backoff", Value: 1) { Rows = rows },
            new Mark(end, MarkKind.Bar, Chart, $"no backoff: {without.Chosen} chosen", Value: without.Prepared),
            new Mark(end, MarkKind.Bar, Chart, $"random backoff: {(longestWith.IsDecided ? "decided by" : "undecided at")}", Value: longestWith.Prepared),
            new Mark(end, MarkKind.Caption, "A slow rival may have crashed, so each proposer overtakes it with a higher ballot (a numbered attempt). Randomness ends that."),
            new Mark(end, MarkKind.End, ""),
        ]);
        marks.ForEach(timeline.Add);

        void Sent(SimulatedWorld world, Envelope envelope, long delay)
        {
            var (kind, ballot) = envelope.Message switch
            {
                Prepare message => ("prepare", message.Ballot),
                Promise message => ("promise", message.Ballot),
                Accept message => ("accept", message.Ballot),
                Accepted message => ("accepted", message.Ballot),
                Refused message => ("reject", message.Ballot),
                _ => ("", Ballot.None),
            };
            if (kind.Length == 0)
                return;
            if (!started.Contains(ballot))
                started.Add(ballot);
            var (at, from, number) = ((world.Now - Duel.First) / 1000.0, world.NameOf(envelope.From), started.IndexOf(ballot) + 1);
            marks.Add(new Mark(at, MarkKind.Message, from, world.NameOf(envelope.To), $"{kind} {number}", Until: at + (delay / 1000.0)));
            if (kind is "prepare" or "promise" or "accepted")
            {
                marks.Add(new Mark(
                    at, MarkKind.Holds, from, Text: $"{(kind is "accepted" ? kind : "promised")} {world.NameOf(ballot.Replica)}", Detail: $"ballot {number}"));
            }

            var row = new SequenceRow(from, $"{kind} {number}", world.Now, world.NameOf(envelope.To), world.Now + delay, kind is "reject" ? "overtaken" : null);
            if (number <= BallotsInDiagram - (kind is "prepare" or "promise" ? 0 : 1) && (row.From is Acceptor || row.To is Acceptor))
                rows.Add(row);
        }
    }
}
