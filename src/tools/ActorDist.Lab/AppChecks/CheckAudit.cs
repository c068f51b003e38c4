using ActorDist.Lab.AppChecks.Models;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>Reads keys again through every node, and checks their histories. Only that shows what a fault has lost.</summary>
internal sealed class CheckAudit(CheckClient client)
{
    private const int Concurrency = 16;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>How long a key may stay unreadable. The default covers a failover, and the circuit breakers of Akka.Persistence.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(180);

    /// <summary>How long a replica may lack a write before it counts as lost.</summary>
    public TimeSpan LagTime { get; init; } = TimeSpan.FromSeconds(10);

    public async Task<AuditResult> RunAsync(IReadOnlyList<CheckedKey> keys, IReadOnlyList<NodeSpec> nodes, CancellationToken cancellation)
    {
        var cutoff = client.Now;
        var probes = keys.Select(key => new Probe(key)).ToList();
        var open = probes;
        var lastProgress = cutoff;
        while (open.Count > 0)
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = Concurrency, CancellationToken = cancellation };
            await Parallel.ForEachAsync(open, options, async (probe, _) =>
            {
                if (!IsOverdue() && await CheckAsync(probe, nodes, cutoff))
                    lastProgress = client.Now;
            });

            // One violation decides the verdict, so there is no need to wait for the keys that cannot be read.
            var isDecided = probes.Exists(probe => probe is { IsSettled: true, Violation: not null });
            open = isDecided || IsOverdue() ? [] : open.FindAll(probe => !probe.IsSettled);
            if (open.Count > 0)
                await Task.Delay(Pause, cancellation);
        }

        return Summarize(probes);

        bool IsOverdue() => client.Now - lastProgress > Timeout.TotalSeconds;
    }

    private static AuditResult Summarize(List<Probe> probes)
    {
        var unread = probes.FindAll(probe => !probe.IsSettled || probe.Failure is not null);
        var result = new AuditResult(Violation: null, unread.Count, unread.Find(probe => probe.Failure is not null)?.Failure);
        var found = probes.Where(probe => probe.IsSettled).Select(probe => probe.Violation).OfType<Violation>().ToList();
        if (found.MinBy(violation => (violation.Kind, violation.Steps.Count)) is not { } worst)
            return result;

        var count = found.Where(violation => violation.Kind == worst.Kind).Sum(violation => violation.Count);
        var others = count > 1 && worst.Kind <= ViolationKind.Repeated ? $" At least {count} writes are affected." : "";
        return result with { Violation = worst with { Count = count, Sentence = worst.Sentence + others } };
    }

    /// <returns>Whether the key is settled.</returns>
    private async Task<bool> CheckAsync(Probe probe, IReadOnlyList<NodeSpec> nodes, double cutoff)
    {
        var key = probe.Key;
        var results = await Task.WhenAll(nodes.Select(node => client.ReadAsync(key, node)));
        CheckedRead[] final = [.. results.Select(result => result.Read).OfType<CheckedRead>()];
        CheckedRead[] earlier = [.. key.Reads.Where(read => read.From < cutoff)];
        var failed = results.Zip(nodes).Where(pair => pair.First.Read is null).ToList();
        probe.Failure = failed.Select(pair => Describe(pair.First, pair.Second, key)).FirstOrDefault();
        if (final.Length == 0)
            return probe.IsSettled = failed.TrueForAll(pair => pair.First.Answer is { IsTransient: false });

        // The writes come last, so that they include each one that a read has shown.
        probe.Violation = client.Definition.Model.Judge(new AuditedKey(key.Route, [.. key.Writes], earlier, final, cutoff));
        if (probe.Violation is null)
            return probe.IsSettled = failed.TrueForAll(pair => pair.First.Answer is { IsTransient: false });

        probe.FirstMissed ??= client.Now;
        var mayCatchUp = client.Definition.Model.MayLag && probe.Violation.Kind == ViolationKind.Lost;
        return probe.IsSettled = !mayCatchUp || client.Now - probe.FirstMissed >= LagTime.TotalSeconds;
    }

    private static AppAnswer Describe(ReadResult result, NodeSpec node, CheckedKey key)
    {
        var answer = result.Answer ?? new AppAnswer(node.Name, key.Route, Status: null, "The node does not listen.");
        return answer with { Route = key.Route, Text = result.Obstacle ?? answer.Text };
    }

    private sealed class Probe(CheckedKey key)
    {
        public CheckedKey Key => key;

        public bool IsSettled { get; set; }

        public Violation? Violation { get; set; }

        public AppAnswer? Failure { get; set; }

        public double? FirstMissed { get; set; }
    }
}

/// <summary>The worst violation, the number of keys that some node did not show, and one of the answers that it gave instead.</summary>
internal sealed record AuditResult(Violation? Violation, int UnreadKeys, AppAnswer? Failure);
