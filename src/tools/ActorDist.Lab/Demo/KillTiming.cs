using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;

namespace ActorDist.Lab.Demo;

/// <summary>
/// Freezes a node at the worst moment for a crash: a group has applied one of its requests, and the client has no answer. That moment
/// lasts milliseconds, so this sends the node a burst of extra requests, pauses it, looks through a survivor, and retries on a miss.
/// </summary>
/// <param name="victim">The node to freeze.</param>
/// <param name="witness">A survivor.</param>
/// <param name="flow">Sends the extra requests, and no others.</param>
internal sealed class KillTiming(NodeProcess victim, NodeClient witness, RequestFlow flow)
{
    private const int Burst = BurstTiming.Requests;
    private const int MaxAttempts = 30;
    private const int MaxLookups = 2000;
    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The number of extra requests.</summary>
    public int Sent { get; private set; }

    /// <summary>Ends when the last burst has its answers.</summary>
    public Task Sending { get; private set; } = Task.CompletedTask;

    /// <summary>Returns the IDs of the requests that the pause caught. If there are none, the node is still running.</summary>
    public async Task<IReadOnlyList<string>> FreezeAsync(CancellationToken cancellation)
    {
        var timing = new BurstTiming(TimeSpan.Zero);
        for (var attempt = 0; attempt <= MaxAttempts; attempt++)
        {
            var prefix = $"timed-{attempt:D2}-";
            var burst = await OwnedRequestsAsync(prefix, cancellation);
            if (burst.Length < Burst)
                return [];
            var before = await SizesAsync(burst, cancellation);

            // The first burst creates the groups, and the second measures how long a request takes on this machine.
            if (attempt < 2)
            {
                Send(burst, timing, () => { }, cancellation);
                await Sending;
                timing = new BurstTiming(burst.Select(request => flow.Acknowledged.GetValueOrDefault(request.RequestId))
                    .Min(answer => answer?.At - answer?.SentAt) ?? BurstTiming.MaxSpread);
                continue;
            }

            Task<TimeSpan>? pause = null;
            Send(burst, timing, () => pause = Task.Run(() => PauseAsync(cancellation), cancellation), cancellation);
            var pausing = await pause!;
            var (applied, caught) = await LookAsync(burst, before, cancellation);
            // In the first attempts, require two interrupted requests, because the node may already have sent the record of one. Its
            // retry would then not need the ledger.
            if (caught.Length >= (attempt < MaxAttempts / 3 ? 2 : 1))
                return caught;
            await victim.ResumeAsync(cancellation);
            await Sending;
            timing = timing.AfterMiss(applied, pausing);
        }

        return [];
    }

    private void Send(ScalingRequest[] burst, BurstTiming timing, Action startPause, CancellationToken cancellation)
    {
        List<Task> sending = [];
        (TimeSpan At, Action Take)[] steps =
        [
            .. burst.Select((request, i) => (timing.SendAt(i), (Action)(() => sending.Add(flow.SendAsync(request, cancellation))))),
            (timing.PauseAt, startPause),
        ];
        // A survivor would bypass the paused owner, and finish the requests before they are seen. It gets only the retries.
        flow.UseOnly([victim.Client]);
        var clock = Stopwatch.StartNew();
        foreach (var (at, take) in steps.OrderBy(step => step.At))
        {
            // Busy-wait, because timers are too coarse for a fast machine.
            while (clock.Elapsed < at)
                Thread.Yield();
            take();
        }

        flow.UseOnly([witness]);
        Sent += burst.Length;
        Sending = Task.WhenAll(sending);
    }

    private async Task<TimeSpan> PauseAsync(CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        await victim.PauseAsync(cancellation);
        return clock.Elapsed;
    }

    private async Task<(int Applied, string[] Unanswered)> LookAsync(ScalingRequest[] burst, int[] before, CancellationToken cancellation)
    {
        try
        {
            var after = await SizesAsync(burst, cancellation);
            var applied = burst.Where((_, i) => after[i] != before[i]).Select(request => request.RequestId).ToList();
            return (applied.Count, [.. applied.Where(id => !flow.Acknowledged.ContainsKey(id))]);
        }
        catch (HttpRequestException)
        {
            // A read that timed out on a busy machine observed nothing, which is a miss.
            return (0, []);
        }
    }

    private Task<int[]> SizesAsync(ScalingRequest[] burst, CancellationToken cancellation) =>
        Task.WhenAll(burst.Select(async request => (await witness.GroupAsync(request.GroupId, cancellation))?.State.DesiredCapacity ?? 0));

    /// <summary>
    /// Creates requests that the victim owns. Each has its own group, whose size then shows whether the request was applied.
    /// </summary>
    private async Task<ScalingRequest[]> OwnedRequestsAsync(string prefix, CancellationToken cancellation)
    {
        List<string> owned = [];
        foreach (var ids in Enumerable.Range(1, MaxLookups).Select(number => $"{prefix}{number}").Chunk(2 * Burst))
        {
            var owners = await Task.WhenAll(ids.Select(id => witness.OwnerAsync(id, LookupTimeout, cancellation)));
            owned.AddRange(ids.Where((_, i) => string.Equals(owners[i], victim.Name, StringComparison.Ordinal)));
            if (owned.Count >= Burst || Array.TrueForAll(owners, owner => owner is null))
                break;
        }

        return [.. owned.Take(Burst).Select((id, i) => new ScalingRequest(id, $"timed/web-{i + 1}", 1))];
    }
}
