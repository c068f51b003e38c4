using ActorDist.Core.Consensus;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation.World;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Lab.Experiments.Consensus;

/// <summary>Draws the messages of the first ballots without backoff, then of a whole duel with it.</summary>
internal static class DuelTimeline
{
    private const int BallotsWithout = 7;
    private const int MaxBallots = 40;
    private const double SecondsOnScreen = 9;

    public static void Draw(Timeline timeline, int seed, Func<Func<double>, IBackoff> backoff)
    {
        timeline.Add(new Mark(0, MarkKind.Caption, "No backoff: each prepare overtakes the rival's slow accept, which is then rejected."));
        var end = Draw(timeline, "no backoff", 0, seed, _ => new AtOnce(), BallotsWithout);
        timeline.Add(new Mark(end, MarkKind.Caption, "The same network with random backoff: one proposer waits long enough for the other."));
        Draw(timeline, "random backoff", end, seed, backoff, MaxBallots);
    }

    private static double Draw(Timeline timeline, string series, double start, int seed, Func<Func<double>, IBackoff> backoff, int ballots)
    {
        var (started, marks) = (new List<Ballot>(), new List<Mark>());
        foreach (var node in (string[])["n1", "n2", "n3"])
        {
            marks.Add(new Mark(start, MarkKind.Process, node, Text: "up"));
            marks.Add(new Mark(start, MarkKind.Holds, node, Text: ""));
        }

        var result = Duel.Run(seed, backoff, ballots, Sent);
        var end = start + ((result.Milliseconds + 1) / 1000.0);
        timeline.Add(new Mark(start, MarkKind.Pace, "", Value: (end - start) / SecondsOnScreen));
        Count(end, result.Chosen);
        // After the pace, because a live player starts with the first marks that it gets.
        marks.ForEach(timeline.Add);
        return end;

        void Count(double at, int chosen)
        {
            marks.Add(new Mark(at, MarkKind.Point, "Ballots started", series, Value: started.Count));
            marks.Add(new Mark(at, MarkKind.Point, "Writes committed", series, Value: chosen));
        }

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
            var (at, from, number) = (start + ((world.Now - Duel.First) / 1000.0), world.NameOf(envelope.From), started.IndexOf(ballot) + 1);
            marks.Add(new Mark(at, MarkKind.Message, from, world.NameOf(envelope.To), $"{kind} {number}", Until: at + (delay / 1000.0)));
            if (kind is "prepare" or "promise" or "accepted")
            {
                marks.Add(new Mark(
                    at, MarkKind.Holds, from, Text: $"{(kind is "accepted" ? kind : "promised")} {world.NameOf(ballot.Replica)}", Detail: $"ballot {number}"));
            }

            Count(at, world.Ledger.Chosen);
        }
    }
}
