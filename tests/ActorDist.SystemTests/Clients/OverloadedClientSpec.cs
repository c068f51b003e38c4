using ActorDist.Client;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The same overload of scaling requests, with and without probes and hedges. Times are virtual.</summary>
[FullTier]
public sealed class OverloadedClientSpec() : ClusterTest(RealCluster.Of(3, Downing.Off, "actordist.admission.max-running=8"))
{
    private const int Calls = 600;

    /// <summary>A new client may hedge some of these first calls, because it has not yet seen that the nodes are busy.</summary>
    private const int FirstCalls = 200;

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(8);

    [SimulatedFact(Seeds = 2)]
    public async Task Hedging_costs_no_goodput_if_all_disks_are_saturated()
    {
        foreach (var node in Cluster.Nodes)
            ProcessTable.Current.DelaySyncs(node.Identity!.Value, TimeSpan.FromMilliseconds(200));

        await OfferAsync("warm-up", calls: 30, mayHedge: false);
        var plain = await OfferAsync("plain", Calls, mayHedge: false);
        var hedged = await OfferAsync("hedged", Calls, mayHedge: true);

        var counts = $"Without hedging: {plain}. With hedging: {hedged}.";
        Assert.True(plain.Answered is > 0 and < Calls * 3 / 4, $"The cluster must be overloaded. {counts}");
        Assert.True(hedged.Probes is > 0 and < Calls / 2, counts);
        Assert.True(hedged.Hedges < FirstCalls, $"A new client hedged too many calls. {counts}");
        Assert.True(hedged.LaterHedges == 0, $"The client hedged calls on a node that was only busy. {counts}");

        // Two rounds differ by up to a tenth even if neither has a hedge.
        Assert.True(hedged.Answered >= 0.85 * plain.Answered, $"Hedging cost goodput. {counts}");
    }

    /// <summary>Starts 40 calls per second, without waiting for the earlier ones.</summary>
    private async Task<Counts> OfferAsync(string round, int calls, bool mayHedge)
    {
        using var sent = new SentRequests();
        using var client = new NodeRequests(new ClientOptions([.. Cluster.Nodes.Select(node => node.Spec.Http)]));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        List<Task<bool>> started = [];
        while (started.Count < calls && await timer.WaitForNextTickAsync(Cancellation))
        {
            var phase = started.Count < FirstCalls ? "first" : "later";

            // The client neither probes nor hedges for a local call, and treats it like any other in all else.
            var call = ScalingGroups.Submission($"{round}-{phase}-{started.Count}", "shop/web", change: 1) with { IsLocal = !mayHedge };
            started.Add(IsAnsweredInTimeAsync(client, call));
        }

        var answers = await Task.WhenAll(started);

        // Abandoned operations run to their end, and must not burden the next round.
        await Task.Delay(Deadline, Cancellation);
        var laterHedges = sent.Hedges.Count(hedge => hedge.AbsolutePath.Contains("-later-", StringComparison.Ordinal));
        return new Counts(answers.Count(isAnswered => isAnswered), sent.Writes, sent.Hedges.Count, laterHedges, sent.Probes);
    }

    private static async Task<bool> IsAnsweredInTimeAsync(NodeRequests client, Call call)
    {
        using var deadline = new CancellationTokenSource(Deadline);
        try
        {
            return (await client.SendAsync(call, deadline.Token)).IsDone;
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            return false;
        }
    }

    private sealed record Counts(int Answered, int Attempts, int Hedges, int LaterHedges, int Probes);
}
