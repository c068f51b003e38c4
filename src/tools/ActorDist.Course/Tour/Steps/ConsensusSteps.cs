using System.Net;
using ActorDist.Course.Experiments.Stores;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Course.Tour.Steps;

/// <summary>Tour steps on registers and locks.</summary>
internal static class ConsensusSteps
{
    public static async Task<Finding> CapAsync(StepCluster cluster)
    {
        var (lab, run, stale) = (cluster.Lab, cluster.Lab.Run, 0);
        var (registers, quorum) = (run.Store("registers", cluster.Nodes.Length, SideOf), run.Store("quorum-store", cluster.Nodes.Length, SideOf));
        run.Seen += operation => Interlocked.Add(ref stale, operation.IsStale ? 1 : 0);
        await cluster.PartitionAsync("A client on each node uses both stores. The minority can either answer or stay consistent.");
        foreach (var node in cluster.Nodes)
            cluster.Timeline.Holds(node, SideOf(node));
        run.Phase(TwoSides.Partition);
        await using (Clients(new ConsensusRegisters(lab), registers))
        await using (Clients(new QuorumRegisters(lab), quorum))
        {
            await cluster.UntilAsync(
                "both sides have used both stores",
                () => stale > 0 && Minority(registers).Asked >= 3 && Minority(quorum).Ok >= 3
                    && TwoSides.Answered(registers, TwoSides.Majority) > 0 && TwoSides.Answered(quorum, TwoSides.Majority) > 0);
            await cluster.HealAsync("After the heal, registers answer on every node again.");
            foreach (var node in cluster.Nodes)
                cluster.Timeline.Holds(node, "");
            await cluster.UntilAsync("the minority's registers answer again", () => Minority(registers, "healing").Ok >= 3);
        }

        return CapTheorem.Check(run, registers, quorum) with
        {
            Summary = $"In the minority, registers answered {Minority(registers).Ok} of {Minority(registers).Asked} operations and stayed "
                + $"linearizable, while the quorum store answered {Minority(quorum).Ok} of {Minority(quorum).Asked} at the cost of "
                + $"{stale} stale reads in the cluster.",
        };

        string SideOf(string node) => cluster.Minority.Contains(node, StringComparer.Ordinal) ? TwoSides.Minority : TwoSides.Majority;

        BackgroundLoop Clients(IRegisterStore store, StoreHistory history) =>
            new(new StoreClients(lab, store, history, areMoving: false) { Think = TimeSpan.FromMilliseconds(300) }.RunAsync);

        static Availability Minority(StoreHistory history, string phase = TwoSides.Partition) =>
            TwoSides.Outcomes(history, TwoSides.Minority, phase);
    }

    public static async Task<Finding> BridgeAsync(StepCluster cluster)
    {
        const string Quorum = "Quorum store: read, then write to a majority", Register = "Register: compare-and-set by consensus";
        var (timeline, key, left) = (cluster.Timeline, $"tour/{cluster.Key}", cluster.Nodes[..cluster.Minority.Length]);
        var bridge = cluster.Nodes[left.Length];
        await cluster.Lab.BreakAsync(new LinkFault.Partition(left, cluster.Minority), $"{bridge} bridges a partition", cluster.Stop);
        timeline.Holds(bridge, "bridge", "in both majorities");
        timeline.Caption($"With {bridge}, each side has a majority. Ada and Bob both want the last seat.");
        (string Node, string Name)[] buyers = [(cluster.First, "Ada"), (cluster.Last, "Bob")];
        var reads = await Task.WhenAll(buyers.Select(buyer => cluster.GetAsync(buyer.Node, key, "quorum")));
        foreach (var ((node, name), read) in buyers.Zip(reads))
        {
            await cluster.PutAsync(node, key, name, "quorum", read.Context);
            timeline.Holds(node, $"{name}: booked", "quorum store");
            timeline.Reply(Quorum, node, $"{name} saw it free and books", "acknowledged");
        }

        var owners = await cluster.GetAsync(bridge, key, "all");
        timeline.Reply(Quorum, bridge, "read the seat", StepCluster.Text(owners), highlight: true);
        await cluster.SpeakerAsync("Try it with consensus");
        timeline.Caption($"With consensus, {bridge} remembers the first booking and makes the second one fail.");
        var booked = await Task.WhenAll(buyers.Select(async buyer =>
        {
            // The retry of a successful write is rejected, so a rejected buyer also looks at the seat.
            var put = await DoAsync(cluster, buyer.Node, RegisterCommand.Put(buyer.Name, ifVersion: 0));
            var won = put.Status == RegisterStatus.Ok
                || string.Equals((await DoAsync(cluster, buyer.Node, RegisterCommand.Get())).Value, buyer.Name, StringComparison.Ordinal);
            timeline.Holds(buyer.Node, $"{buyer.Name}: {(won ? "booked" : "rejected")}", "register");
            timeline.Reply(Register, buyer.Node, $"{buyer.Name} books if it is free", won ? "acknowledged" : "rejected", highlight: !won);
            return won ? 1 : 0;
        }));

        // Concurrent bookings also collide on a healthy network. This shows that Bob owed his majority to the bridge.
        await cluster.SpeakerAsync("Take the bridge away");
        await cluster.Lab.BreakAsync(new LinkFault.Partition([bridge], cluster.Minority), $"{bridge} loses Bob's side", cluster.Stop);
        timeline.Holds(bridge, "was the bridge");
        timeline.Caption($"Without {bridge}, Bob's side is a minority, and could not have booked.");
        var hasMajority = await cluster.ReachesAsync(cluster.Last, "quorum");
        timeline.Holds(cluster.Last, hasMajority ? "majority" : "no majority");
        await cluster.SpeakerAsync("Show the result");
        await cluster.FreezeAsync("The double booking remains. Any two buyers who both reach a majority can cause one, even on a healthy network.");
        return hasMajority ? Finding.Violated($"{cluster.Last} read from a majority even without the bridge.") : Finding.Of(
            owners.Values is ["Ada", "Bob"] && booked.Sum() == 1,
            $"Only {bridge} gave both sides a majority. The quorum store sold one seat to {owners.Values.Count} buyers, and the register to {booked.Sum()}.");
    }

    public static async Task<Finding> LocalReadAsync(StepCluster cluster)
    {
        const string List = "In real time", Serial = "A serial order that explains the same replies", Old = "price 10", New = "price 20";
        var (timeline, last) = (cluster.Timeline, cluster.Last);
        timeline.Caption("Each node shows its local copy of a register.");
        await WriteAsync(Old, cluster.Nodes.Length);
        await cluster.PartitionAsync("The majority changes the price. The minority still has the old copy.");
        await WriteAsync(New, 1);
        var (outcome, _) = await cluster.Registers(last, timeoutSeconds: 1.5).RegisterAsync(
            cluster.Key, RegisterCommand.Get(), cluster.Stop);
        var strict = outcome == OperationOutcome.Ok ? "an answer" : "no answer";
        await ShowAsync(New);
        var local = await cluster.Registers(last).GetStaleAsync(cluster.Key, cluster.Stop);
        var age = local?.Age is { } known ? $"up to {known.TotalSeconds:0.0} s old" : "of unknown age";
        timeline.Reply(List, last, "local read", $"{local?.Value}", highlight: true);
        await cluster.SpeakerAsync("Find a serial order");
        foreach (var price in (string[])[Old, New])
        {
            timeline.Reply(Serial, cluster.First, $"write {price}", "committed");
            if (string.Equals(local?.Value, price, StringComparison.Ordinal))
                timeline.Reply(Serial, last, "↑ local read, moved earlier", price, highlight: true);
        }

        await cluster.FreezeAsync("Serializable: some order explains the replies. Not linearizable: that order puts the read before a write that had finished.");
        await cluster.UntilHealthyAsync();
        var healed = await Task.WhenAll(cluster.Minority.Select(node => DoAsync(cluster, node, RegisterCommand.Get())));
        return Finding.Of(
            outcome != OperationOutcome.Ok && local?.Value is Old && healed[^1].Value is New,
            $"After {New} was committed, a local read on {last} returned {local?.Value} ({age}), and a linearizable read got {strict}.");

        async Task WriteAsync(string price, int copies)
        {
            await DoAsync(cluster, cluster.First, RegisterCommand.Put(price));
            await cluster.UntilAsync($"{copies} local copies have {price}", async () => await ShowAsync(price) >= copies);
            timeline.Reply(List, cluster.First, $"write {price}", "committed");
        }

        async Task<int> ShowAsync(string price) => (await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            var copy = (await cluster.Registers(node).GetStaleAsync(cluster.Key, cluster.Stop))?.Value ?? "";
            timeline.Holds(node, copy);
            return copy;
        }))).Count(copy => string.Equals(copy, price, StringComparison.Ordinal));
    }

    public static async Task<Finding> StickyAsync(StepCluster cluster)
    {
        const string List = "A client in the minority writes, then reads";
        const int Writes = 10;
        var (timeline, home, away, stayed, moved) = (cluster.Timeline, cluster.Last, cluster.First, 0, 0);
        timeline.Add(new Mark(timeline.Now, MarkKind.Models, "Consistency models during a partition"));
        await cluster.PartitionAsync($"A client of {home} tries three guarantees, from the strongest to the weakest.");
        var (strict, _) = await cluster.Registers(home, timeoutSeconds: 1.5).RegisterAsync(
            cluster.Key, RegisterCommand.Put("value"), cluster.Stop);
        timeline.Reply(List, home, "linearizable", strict == OperationOutcome.Ok ? "answered" : "no answer");
        for (var i = 0; i < Writes; i++)
        {
            var key = $"tour/{cluster.Key}-{i}";
            await cluster.PutAsync(home, key, "mine", "1");
            stayed += (await cluster.GetAsync(home, key)).Values is ["mine"] ? 1 : 0;
            moved += (await cluster.GetAsync(away, key)).Values is ["mine"] ? 1 : 0;
        }

        foreach (var (node, how, seen) in ((string, string, int)[])[(home, "stays", stayed), (away, "moves", moved)])
        {
            timeline.Holds(node, $"client {how} here", $"sees {seen} of {Writes} writes");
            timeline.Reply(List, node, $"r=1, w=1, and it {how}", $"sees {seen} of its {Writes} writes", highlight: seen == Writes);
        }

        await cluster.FreezeAsync("Staying on one replica lets a client read its own writes without a majority. That ends when it moves.");
        return Finding.Of(
            strict != OperationOutcome.Ok && (stayed, moved) == (Writes, 0),
            $"Without a majority, the client read {stayed} of its {Writes} writes on {home}, where it made them, and {moved} on {away}.");
    }

    public static async Task<Finding> FencingAsync(StepCluster cluster)
    {
        const string List = "A lock and the resource that it guards";
        var (timeline, ada, bob) = (cluster.Timeline, cluster.First, cluster.Last);
        timeline.Caption("Ada takes a lock with a 4 s lease. Every grant has a higher fencing token.");
        var old = await AcquireAsync(ada, "Ada", TimeSpan.FromSeconds(4));
        timeline.Holds(ada, $"Ada: token {old}", "stalled");
        timeline.Holds(bob, "Bob waits");
        timeline.Caption("Ada stalls and stops renewing. When her lease expires, Bob gets the lock.");
        var current = await AcquireAsync(bob, "Bob", ExperimentCluster.Patience);
        var accepted = await WriteAsync(bob, "Bob", current);
        await cluster.SpeakerAsync("Wake Ada");
        timeline.Caption("Ada still believes that she holds the lock. The resource has seen a higher token.");
        var rejected = await WriteAsync(ada, "Ada", old);
        return Finding.Of(
            (accepted, rejected) is ("accepted", "rejected") && current > old,
            $"The resource {accepted} Bob's write with token {current} and {rejected} Ada's with token {old}.");

        NodeClient Recipes(string node) => cluster.Lab.Node(node).Client;

        async Task<long> AcquireAsync(string node, string name, TimeSpan lease)
        {
            var session = await Recipes(node).OpenSessionAsync(lease, cluster.Stop);
            var grant = await Recipes(node).RecipeAsync(
                $"lock/{cluster.Key}", "acquire", new { Session = session, WaitMs = 30_000 }, cluster.Stop);
            if (!grant.IsOk)
                throw new ClusterException($"{name} did not get the lock: {grant.Error ?? grant.Outcome}");
            timeline.Holds(node, $"{name}: token {grant.Token}", "holds the lock");
            timeline.Reply(List, node, $"{name} acquires the lock", $"token {grant.Token}");
            return grant.Token;
        }

        async Task<string> WriteAsync(string node, string name, long token)
        {
            var write = await Recipes(node).RecipeAsync($"fenced/{cluster.Key}", "put", new { Token = token, Value = name }, cluster.Stop);
            var outcome = write.IsOk ? "accepted"
                : write.Code == HttpStatusCode.PreconditionFailed ? "rejected"
                : throw new ClusterException($"{name}'s write failed: {write.Error}");
            timeline.Holds(node, $"{name}: token {token}", $"write {outcome}");
            timeline.Reply(List, node, $"{name} writes with token {token}", outcome, highlight: !write.IsOk);
            return outcome;
        }
    }

    /// <summary>Sends a command that is safe to repeat until it is answered.</summary>
    private static async Task<RegisterReply> DoAsync(StepCluster cluster, string node, RegisterCommand command)
    {
        (OperationOutcome Outcome, RegisterReply Reply) result = default;
        await cluster.UntilAsync(
            $"{node} answers", async () =>
                (result = await cluster.Registers(node).RegisterAsync(cluster.Key, command, cluster.Stop)).Outcome == OperationOutcome.Ok);
        return result.Reply;
    }
}
