using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.NodeVerification.Simulation.Plans;
using ActorDist.NodeVerification.Simulation.World;

namespace ActorDist.Course.Experiments.Consensus;

/// <summary>Two of three replicas each propose a value for one register under <see cref="DuelSchedule"/>, until both are answered or enough ballots failed.</summary>
internal static class Duel
{
    private const int Proposers = 2;

    /// <summary>The time of the first proposal in ms, by which all replicas have installed their configuration.</summary>
    public const int First = 20;

    /// <summary>The second proposer's delay in ms, timed to coincide with the first one receiving its promises.</summary>
    private const int Behind = 5;

    private static readonly RegisterKey Key = new("register/duel");

    /// <summary>Runs one duel.</summary>
    /// <param name="seed">Seeds the backoff.</param>
    /// <param name="backoff">Creates the backoff from a uniform random source in [0, 1).</param>
    /// <param name="ballots">The ballot limit.</param>
    /// <param name="sent">Called with each message and its travel time in milliseconds.</param>
    public static DuelResult Run(int seed, Func<Func<double>, IBackoff> backoff, int ballots, Action<SimulatedWorld, Envelope, long>? sent = null)
    {
        var plan = new Plan(
            seed, Spares: 0, Keys: 1, Clients: [], Faults: [], LossPerMille: 0, DuplicatePerMille: 0, LatePerMille: 0, LongestDelay: 1,
            LongestSync: 1, SkewedClocks: false);
        var schedule = new DuelSchedule();
        SimulatedWorld? world = null;
        world = new SimulatedWorld(plan, new Replicas(backoff), trace: null)
        {
            Detour = envelope =>
            {
                var detour = schedule.Detour(envelope);
                sent?.Invoke(world!, envelope, plan.LongestDelay + detour);
                return detour;
            },
        };
        foreach (var node in world.Nodes)
            world.Start(node);
        for (var i = 0; i < Proposers; i++)
        {
            var node = world.Nodes[i];
            var command = new Command(new OpId((ulong)i + 1, 1), RegisterCommand.Put("value"u8.ToArray()));
            world.Schedule(First + (i * Behind), new SimulationEvent(
                EventKind.Submit, i, node.Lives, Request: new RegisterRequest(Key, RequestPurpose.Command, command, long.MaxValue, Tag: null)));
        }

        var answered = 0;
        while (answered < Proposers && schedule.Prepared < ballots && world.Log.Violations.Count == 0 && world.TryNext(long.MaxValue >> 32, out var next))
        {
            world.Handle(next);
            while (world.TryTakeAnswer(out _, out var completion))
                answered += completion.Outcome.Kind == OutcomeKind.Done ? 1 : 0;
        }

        return new DuelResult(
            world.Now - First, schedule.Prepared, schedule.Proposed, world.Ledger.Chosen, answered == Proposers,
            world.Log.Violations.Select(violation => violation.ToString()).FirstOrDefault());
    }

    private sealed class Replicas(Func<Func<double>, IBackoff> backoff) : ReplicaFactory
    {
        /// <summary>Repair is off, because it would join the duel as a third proposer.</summary>
        protected override ReplicaOptions Options(ReplicaOptions options, SimulatedWorld world) =>
            options with { Backoff = backoff(world.Random.Unit), CompareEvery = null };
    }
}

/// <summary>The result of a duel.</summary>
/// <param name="Milliseconds">Simulated time that it took.</param>
/// <param name="Prepared">Ballots begun.</param>
/// <param name="Proposed">Ballots for which a majority had promised, so that a state was proposed.</param>
/// <param name="Chosen">Ballots that a majority accepted.</param>
/// <param name="IsDecided">Whether both proposers were told that their command is done.</param>
/// <param name="Violation">The safety violation, if any.</param>
internal sealed record DuelResult(long Milliseconds, int Prepared, int Proposed, int Chosen, bool IsDecided, string? Violation);
