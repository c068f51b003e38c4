using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Requests;

/// <summary>Collects the evidence for a <see cref="ScalingAudit"/> from a cluster. Requests must name their groups as TENANT/NAME.</summary>
/// <remarks>
/// A final total would let a repeat cancel a loss. So the group is read after each request, and requests that overlap in one group differ
/// in size. If the sizes are powers of two, the read after the smallest wrong request shows an impossible sum.
/// </remarks>
internal sealed class Auditor
{
    private static readonly TimeSpan FinalTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<(string Group, int Size), SemaphoreSlim> _lanes = new();
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _reading = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, SeenGroup> _seen = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _missing = new(StringComparer.Ordinal);

    public ScalingAudit Audit { get; } = new();

    /// <summary>The groups that are being deleted, or that a read no longer found. The audit counts them as empty.</summary>
    public ICollection<string> MissingGroups => _missing.Keys;

    /// <summary>How long the read after a request is retried.</summary>
    public TimeSpan OutageTimeout { get; init; } = TimeSpan.FromMinutes(3);

    /// <summary>Waits for the request's turn, sends it, and reads its group.</summary>
    /// <param name="request">A request with a new ID.</param>
    /// <param name="send">Makes all attempts, and returns what the client was told.</param>
    /// <param name="nextNode">Chooses the node for each attempt to read.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task SendAsync(ScalingRequest request, Func<Task<OperationOutcome>> send, Func<NodeClient> nextNode, CancellationToken cancellation)
    {
        return InTurnAsync(_lanes, (request.GroupId, Math.Abs(request.Change)), SendAndReadAsync, cancellation);

        async Task SendAndReadAsync()
        {
            // Wait for running reads of the group first. A read that overlapped two requests of one size could mistake one's repeat for the
            // other.
            await InTurnAsync(_reading, request.GroupId, BeginAsync, cancellation);
            Audit.Ended(request, await send());
            await ReadAsync(request.GroupId, nextNode, OutageTimeout, cancellation);
        }

        Task BeginAsync()
        {
            Audit.Sent(request);
            return Task.CompletedTask;
        }
    }

    /// <summary>Reads every group through every node, and waits for the cloud to catch up. Call it after the last attempt.</summary>
    public async Task<AuditResult> FinishAsync(IReadOnlyList<NodeProcess> nodes, CloudProcess? cloud, CancellationToken cancellation)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = cancellation };
        var isRead = true;
        await Parallel.ForEachAsync(Audit.Groups(), options, async (group, token) =>
        {
            foreach (var node in nodes)
            {
                if (isRead && !await ReadAsync(group, () => node.Client, FinalTimeout, token))
                    isRead = false;
            }

            if (isRead && cloud is not null)
                await ReadCloudAsync(group, nodes[0].Client, cloud.Client, token);
        });
        return Audit.Result();
    }

    private static async Task InTurnAsync<TKey>(
        ConcurrentDictionary<TKey, SemaphoreSlim> turns, TKey key, Func<Task> action, CancellationToken cancellation)
        where TKey : notnull
    {
        var turn = turns.GetOrAdd(key, _ => new SemaphoreSlim(1));
        await turn.WaitAsync(cancellation);
        try
        {
            await action();
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task<bool> ReadAsync(string group, Func<NodeClient> nextNode, TimeSpan timeout, CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(Interval, cancellation))
        {
            try
            {
                await InTurnAsync(_reading, group, () => Audit.ReadAsync(group, SizeAsync), cancellation);
                return true;
            }
            catch (HttpRequestException e)
            {
                if (clock.Elapsed < timeout)
                    continue;
                Audit.Missed($"{group} could not be read for {timeout.TotalSeconds:0} s: {e.Message}");
                return false;
            }
        }

        async Task<int> SizeAsync()
        {
            // A read by ID saves the search for the name.
            var before = _seen.GetValueOrDefault(group);
            if (await nextNode().GroupAsync(before?.Key ?? group, cancellation) is { } seen)
            {
                _seen[group] = seen;
                if (seen.State.Status is "DELETING")
                    _missing[group] = true;
                return seen.State.DesiredCapacity;
            }

            // A group that was never seen may still wait for its first request, which creates it.
            if (before is not null)
                _missing[group] = true;
            return 0;
        }
    }

    private async Task ReadCloudAsync(string group, NodeClient node, CloudClient cloud, CancellationToken cancellation)
    {
        var ledger = new LedgerTally(0, 0);
        var isConverged = false;
        var isSettled = !_seen.ContainsKey(group);
        var stalled = Stopwatch.StartNew();
        while (_seen.TryGetValue(group, out var seen) && stalled.Elapsed < FinalTimeout)
        {
            var before = ledger.Existing;
            ledger = LedgerTally.Of(await cloud.LedgerAsync(seen.Key, cancellation));
            var desired = seen.State.DesiredCapacity;
            isConverged = seen.State.ActiveCapacity == desired && seen.State.Status is "ACTIVE";
            var isBlocked = ledger.Spoiled > 0 && (seen.State.Status is "ERROR" || await cloud.HasFaultsAsync(cancellation));
            isSettled = ledger.IsSettled(desired, seen.State.ActiveCapacity, isBlocked);
            if (isSettled)
                break;
            if (ledger.Created > before && ledger.Deleted == 0 && ledger.Created < desired)
                stalled.Restart();
            await Task.Delay(Interval, cancellation);
            await ReadAsync(group, () => node, FinalTimeout, cancellation);
        }

        Audit.CloudShows(group, ledger, isConverged);
        if (!isSettled)
            Audit.Missed($"{group} still had inactive or surplus servers after {FinalTimeout.TotalSeconds:0} s.");
    }
}
