using System.Diagnostics;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Cluster.Registers;

/// <summary>Lists and watches registers. Every state that it returns comes from a linearizable read.</summary>
public sealed class RegisterQueries(IConsensus consensus, IRegisterWatch watch)
{
    /// <summary>The largest page, in registers.</summary>
    public const int MaxLimit = 1000;

    internal const int DefaultLimit = 100;

    /// <summary>The most keys scanned for one page. It bounds the work if most keys are tombstones.</summary>
    internal const int MaxScanned = 2048;

    /// <summary>The size limit of a page. It fits in a pbm frame even with every byte escaped and sent as both text and JSON.</summary>
    internal const int MaxPageBytes = 256 * 1024;

    private const string Kind = RegisterStateMachine.KindName;
    private const int KeysPerScan = 128;
    private const int ConcurrentReads = 32;

    private static readonly TimeSpan QuorumCheckInterval = TimeSpan.FromSeconds(5);
    private static readonly byte[] Get = RegisterCommand.Get();

    /// <summary>Returns a page of registers. It reflects every write acknowledged before the call, but is not a snapshot.</summary>
    /// <param name="prefix">Only names that start with this. Empty for all.</param>
    /// <param name="after">The previous page's <see cref="RegisterListing.Next"/>. Empty for the first page.</param>
    /// <param name="limit">The most registers to return, 1 to <see cref="MaxLimit"/>.</param>
    /// <param name="cancellation">Stops the listing.</param>
    /// <exception cref="FormatException">The prefix or the position is not a valid name.</exception>
    /// <exception cref="QuorumUnavailableException">No majority of the replicas answered.</exception>
    public async Task<RegisterListing> ListAsync(string prefix, string after, int limit, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, MaxLimit);
        var startsAtPrefix = Position(nameof(after), after) < Position(nameof(prefix), prefix);

        // Read the register named exactly by the prefix, because the scan starts after that name. Without a prefix, read a dummy name
        // anyway, to bring this node's replica set up to date.
        var (first, _) = await ReadAsync(prefix.Length > 0 ? prefix : "-");
        List<RegisterEntry> page = startsAtPrefix && first.Exists ? [first] : [];
        var (position, bytes) = (startsAtPrefix ? prefix : after, page.Sum(SizeOf));
        for (var scanned = 0; scanned < MaxScanned; scanned += KeysPerScan)
        {
            var names = (await consensus.ListAsync(Kind, position, KeysPerScan)).Select(key => key.Text[(Kind.Length + 1)..])
                .TakeWhile(name => name.StartsWith(prefix, StringComparison.Ordinal)).ToList();
            foreach (var batch in names.Chunk(ConcurrentReads))
            {
                cancellation.ThrowIfCancellationRequested();
                foreach (var (entry, _) in (await Task.WhenAll(batch.Select(ReadAsync))).Where(read => read.Entry.Exists))
                {
                    if (page.Count == limit || (bytes += SizeOf(entry)) > MaxPageBytes)
                        return new RegisterListing(page, page[^1].Key);
                    page.Add(entry);
                }
            }

            if (names.Count < KeysPerScan)
                return new RegisterListing(page, Next: null);
            position = names[^1];
        }

        return new RegisterListing(page, position);
    }

    /// <summary>Waits until a register differs from a known version. Intermediate states may be skipped.</summary>
    /// <param name="name">The register's name.</param>
    /// <param name="after">The last version seen, 0 if the register was absent, or null to get the current state.</param>
    /// <param name="timeout">How long to wait. May be infinite.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <returns>The new state, or null if a quorum confirmed the known version after the timeout.</returns>
    /// <exception cref="FormatException">The name is not valid.</exception>
    /// <exception cref="QuorumUnavailableException">No majority of the replicas answered, so the register may have changed.</exception>
    public async Task<RegisterEntry?> WatchAsync(string name, long? after, TimeSpan timeout, CancellationToken cancellation)
    {
        var (began, notified) = (Stopwatch.GetTimestamp(), 0L);
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var left = timeout == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : timeout - Stopwatch.GetElapsedTime(began);
            var (entry, stored) = await ReadAsync(name);
            if (entry.Version != after)
                return entry;
            if (left <= TimeSpan.Zero)
                return null;

            // Read again after each notification. It may not be a real change, because collecting other tombstones also raises an absent
            // register's stored version.
            var wait = left < QuorumCheckInterval ? left + TimeSpan.FromMilliseconds(1) : QuorumCheckInterval;
            if (await watch.NextAsync(new RegisterKey(Kind, name), Math.Max(stored, notified), Get, wait, cancellation) is { } state)
                notified = state.Version;
        }
    }

    private static int SizeOf(RegisterEntry entry) => entry.Key.Length + entry.Value.Length;

    private static RegisterKey Position(string parameter, string name) => name.Length == 0 ? default
        : RegisterKey.TryParse($"{Kind}/{name}", out var key, out var error) ? key
        : throw new FormatException($"{parameter}: {error}");

    private async Task<(RegisterEntry Entry, long StoredVersion)> ReadAsync(string name)
    {
        var outcome = (await consensus.ExecuteAsync(new RegisterKey(Kind, name), Get, new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (outcome.Kind != OutcomeKind.Done)
            throw new QuorumUnavailableException($"The read failed: {outcome.Reason}. Retry, or use another node.");
        var (reply, version) = (RegisterReply.Decode(outcome.Reply), outcome.Version ?? 0);
        return (new RegisterEntry(name, reply.Status == RegisterStatus.Ok ? version : 0, reply.Value), version);
    }
}
