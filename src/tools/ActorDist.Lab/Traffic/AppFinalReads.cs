using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Reads every acknowledged write again through every node. The read that follows a write at once cannot show that a later fault lost it.
/// </summary>
/// <param name="caller">Sends the reads.</param>
/// <param name="read">The last route of a request.</param>
/// <param name="expect">The text that its answer must contain, with placeholders.</param>
internal sealed class AppFinalReads(AppCaller caller, AppRoute read, string expect)
{
    private const int Concurrency = 32;

    /// <summary>No run gets this far, and an answer is unlikely to contain these digits.</summary>
    private const int UnwrittenNumber = 1_987_654_321;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Covers a failover with Akka's default settings.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How long a replica may lack a write before it counts as lost.</summary>
    public TimeSpan StaleTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Why the writes of these routes cannot be read again, or null if they can.</summary>
    public static string? ObstacleIn(AppRoute[] routes, string expect)
    {
        var last = routes[^1];
        if (last.Method != HttpMethod.Get)
            return "no write was read again. End the routes with a GET that shows the write.";

        // These two requests have the same {key}.
        if (last.Fill(AppRoute.ValuesOf("run", 1)) == last.Fill(AppRoute.ValuesOf("run", 1 + AppRoute.Keys)))
            return "later requests may overwrite a write, so none was read again. Put {id} into the paths.";
        if (!NamesTheRun(last.Path) && !NamesTheRun(expect))
            return "an earlier run may have written the same values, so none was read again. Put {id} into the paths.";
        return null;
    }

    public async Task<FinalReadResult> RunAsync(IReadOnlyCollection<AcknowledgedWrite> writes, IReadOnlyList<NodeSpec> nodes)
    {
        var probes = writes.SelectMany(write => nodes.Select(node => new Probe(write, node))).ToList();
        if (probes.Count == 0)
            return new FinalReadResult { Unverified = "no write could be read again." };

        var clock = Stopwatch.StartNew();
        var open = probes;
        while (open.Count > 0 && clock.Elapsed < Timeout)
        {
            await Parallel.ForEachAsync(open, new ParallelOptions { MaxDegreeOfParallelism = Concurrency }, (probe, _) => ReadAsync(probe));
            open = open.FindAll(probe => !probe.IsSettled);
            if (open.Count > 0)
                await Task.Delay(Pause, CancellationToken.None);
        }

        var result = Summarize(probes);
        if (await ShowsAsync(writes.First() with { Number = UnwrittenNumber }, nodes))
            return result with { Unverified = "so does the answer for an ID that was never written. Expect the stored value instead." };
        return result;

        async ValueTask ReadAsync(Probe probe)
        {
            if (clock.Elapsed < Timeout)
                Note(probe, await caller.SendAsync(probe.Node, read, probe.Write.Values, CallTimeout), clock.Elapsed);
        }
    }

    private static bool NamesTheRun(string text) => !string.Equals(
        Placeholders.Fill(text, AppRoute.ValuesOf("one", 1)),
        Placeholders.Fill(text, AppRoute.ValuesOf("other", 1)),
        StringComparison.Ordinal);

    private async Task<bool> ShowsAsync(AcknowledgedWrite write, IReadOnlyList<NodeSpec> nodes)
    {
        var answers = await Task.WhenAll(nodes.Select(node => caller.SendAsync(node, read, write.Values, CallTimeout)));
        return answers.OfType<AppAnswer>().Any(answer => CountIn(answer, write) > 0);
    }

    /// <summary>A further digit makes it the text of another request: v1 is not in v10.</summary>
    private int CountIn(AppAnswer answer, AcknowledgedWrite write)
    {
        var text = Placeholders.Fill(expect, write.Values);
        var pattern = Regex.Escape(text) + (expect.EndsWith('}') && char.IsAsciiDigit(text[^1]) ? "(?![0-9])" : "");
        return answer.IsSuccess ? Regex.Count(answer.Text, pattern, RegexOptions.None, CallTimeout) : 0;
    }

    private void Note(Probe probe, AppAnswer? answer, TimeSpan now)
    {
        // A node without HTTP, such as a worker, has no answer to give. Another node must then show the write.
        if (answer is null)
        {
            probe.IsSettled = true;
            return;
        }

        if (!answer.IsSuccess && answer.Status is not (404 or 410))
        {
            probe.IsSettled = !answer.IsTransient;
            probe.IsFailing = true;
            return;
        }

        probe.IsFailing = false;
        probe.Count = CountIn(answer, probe.Write);
        probe.Answer = probe.Count == 1 ? null : answer.Shortened();
        probe.FirstAnswered ??= now;
        probe.IsSettled = probe.Count > 0 || now - probe.FirstAnswered >= StaleTime;
    }

    private FinalReadResult Summarize(List<Probe> probes)
    {
        var missing = probes.FindAll(probe => probe is { IsSettled: true, IsFailing: false, Count: 0 });

        // An answer may show a value in several fields. The writes that were sent once tell how many are normal.
        var normal = probes.Where(probe => !probe.Write.WasResent && probe.Count > 0).Select(probe => probe.Count).Distinct().ToList();
        var usual = normal.Min() ?? 1;
        var doubled = probes.FindAll(probe => probe.Count > usual);

        // A number may also be part of another field, such as a timestamp. An ID cannot.
        var areRepeats = normal.Count == 1 || (normal.Count > 1 && NamesTheRun(expect));
        var repeated = areRepeats ? doubled : [];
        var unread = probes.GroupBy(probe => probe.Write).Count(
            same => same.Any(probe => !probe.IsSettled || probe.IsFailing) || same.All(probe => probe.Count is null));
        return new FinalReadResult
        {
            Lost = missing.DistinctBy(probe => probe.Write).Count(),
            Repeated = repeated.DistinctBy(probe => probe.Write).Count(),
            Witness = missing.Concat(repeated).FirstOrDefault()?.Answer,
            Unverified = Doubt(),
        };

        string? Doubt()
        {
            if (unread > 0)
                return $"{unread} writes could not be read again on every node.";
            if (areRepeats || doubled.Count == 0)
                return null;
            return normal.Count == 0
                ? "every write was resent, so a repeat cannot be told from a single write."
                : "some contained it more often than others, which may be a repeat. To be sure, write {id} and expect it.";
        }
    }

    /// <summary>What one node has said about one write.</summary>
    private sealed class Probe(AcknowledgedWrite write, NodeSpec node)
    {
        public AcknowledgedWrite Write => write;

        public NodeSpec Node => node;

        /// <summary>How often the last usable answer contained the expected text, or null without such an answer.</summary>
        public int? Count { get; set; }

        /// <summary>That answer, if it may be needed as evidence.</summary>
        public AppAnswer? Answer { get; set; }

        public TimeSpan? FirstAnswered { get; set; }

        public bool IsFailing { get; set; }

        public bool IsSettled { get; set; }
    }
}

/// <summary>A request whose writes have all succeeded.</summary>
internal sealed record AcknowledgedWrite(string Run, int Number, bool WasResent)
{
    public IReadOnlyDictionary<string, string> Values => AppRoute.ValuesOf(Run, Number);
}

/// <summary>The fields of <see cref="AppAnswers"/> that the final reads decide, and an answer that shows a violation.</summary>
internal sealed record FinalReadResult
{
    public int Lost { get; init; }

    public int Repeated { get; init; }

    public string? Unverified { get; init; }

    public AppAnswer? Witness { get; init; }
}
