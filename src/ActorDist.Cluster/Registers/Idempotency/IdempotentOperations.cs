using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Implements idempotency keys for register commands. For at least <see cref="IdempotencySettings.Remember"/>, a retry on any node gets the
/// original reply and changes nothing, regardless of other writes.
/// </summary>
/// <remarks>
/// A register stores its recent idempotency records inline. Before it runs out of space, they move to separate registers called receipts. A
/// retry checks the receipts if its record may have moved.
/// </remarks>
internal sealed class IdempotentOperations(ConsensusClient registers, IdempotencyStore keyStore, RegisterSettings settings) : IConsensus
{
    /// <summary>
    /// The maximum key length in characters. It is twice the limit for clients, because features add their own prefixes and suffixes.
    /// </summary>
    private const int MaxName = 512;

    private const int ShortestPause = 2;
    private const int LongestPause = 100;

    /// <inheritdoc/>
    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        if (options.IdempotencyKey is not { } name || options.Read is not null)
            return registers.ExecuteAsync(key, body, options);
        return ExecuteKeyedAsync(key, body, options, name);
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);

    /// <inheritdoc/>
    public async Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request)
    {
        var name = await keyStore.SpellingInAsync(key, idempotencyKey)
            ?? throw new QuorumUnavailableException($"{key}: {IdempotencyStore.NoMajority}");
        var id = Identity(key.Text, name);
        var fingerprint = GeneratedKey.Fingerprint(name, request.Span);

        // A record leaves its register only after its receipt is written, so the register is read first.
        var current = (await registers.ExecuteAsync(key, read, new OperationOptions(ReadMode.Linearizable, ProposeHere: true))).Outcome;
        if (current.Kind != OutcomeKind.Done)
            throw new QuorumUnavailableException($"{key}: {current.Reason}");
        foreach (var record in (current.State?.Operations ?? default).Span)
        {
            if (record.Id == id)
                return KeyedRequest.IsSame(record.Settled, fingerprint) ? record.Reply.ToArray() : null;
        }

        return await keyStore.FindAsync(id) switch
        {
            ({ } receipt, _) => KeyedRequest.IsSame(receipt.Request, fingerprint) ? receipt.Reply.ToArray() : null,
            (_, { Kind: OutcomeKind.Done }) => null,
            var (_, lookup) => throw new QuorumUnavailableException($"{key}: {lookup.Reason}"),
        };
    }

    /// <summary>The prefix of plain step keys, which generated keys and old records have.</summary>
    internal static string PlainStepKeyPrefix(string name) => $"{name}#";

    /// <summary>Whether <see cref="PlainStepKeyPrefix"/> made this prefix.</summary>
    internal static bool IsPlain(string? stepKeyPrefix) => stepKeyPrefix is [.., '#'];

    private async Task<ConsensusAnswer> ExecuteKeyedAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, string sent)
    {
        if (await keyStore.SpellingInAsync(key, sent) is not { } name)
        {
            var unknown = new Outcome(OutcomeKind.Unknown, null, default, IdempotencyStore.NotLookedUp(IdempotencyStore.NoMajority));
            return new ConsensusAnswer(unknown, Age: null, LastQuorumContact: null);
        }

        if (options.HasSteps)
            return await ExecuteFirstStepAsync(key, body, options, name);
        return await ExecuteAsync(key, body, options, name);
    }

    /// <summary>
    /// Runs the first step of a keyed request, and finds out which form of step keys the request uses. A generated key K has the step
    /// keys K#1, K#2 and K#out. Any other key has reserved ones, because those could collide with user keys. Old records have the plain
    /// form for every key, and a retry must keep its form, so the two forms have different fingerprints.
    /// </summary>
    private async Task<ConsensusAnswer> ExecuteFirstStepAsync(
        RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, string name)
    {
        // Generated keys are reserved already.
        var prefersReserved = !GeneratedKey.Is(name);
        var answer = await TryAsync(prefersReserved);
        return answer.Outcome.Name == NameVerdict.Reused ? await TryAsync(!prefersReserved) : answer;

        async Task<ConsensusAnswer> TryAsync(bool isReserved)
        {
            var marked = isReserved ? options with { Request = (byte[])[.. "steps"u8, .. (options.Request ?? body).Span] } : options;
            return await ExecuteAsync(key, body, marked, name) with { StepKeyPrefix = isReserved ? $"{name}\0step " : PlainStepKeyPrefix(name) };
        }
    }

    private async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, string name)
    {
        var attempt = keyStore.Acknowledged.AttemptOf(name);
        var fingerprint = GeneratedKey.Fingerprint(name, (options.Request ?? body).Span);
        var named = new IdempotentOperation(Identity(key.Text, name), fingerprint, Releases: null) { Attempt = attempt };
        var (began, pause, isInDoubt) = (Stopwatch.GetTimestamp(), ShortestPause, false);
        while (true)
        {
            var left = settings.OperationTimeout - Stopwatch.GetElapsedTime(began);
            var answer = await registers.PresentAsync(key, body, options, named, left);
            isInDoubt |= answer.HasCopyInDoubt;
            switch (answer.Outcome.Name)
            {
                case NameVerdict.LookAgain:
                    var lookup = await keyStore.LookUpAsync(named.Id, attempt);
                    if (lookup.KeyRecord is { } found)
                        return Answered(found, named, isInDoubt);
                    if (lookup.Error is { } error)
                        return GiveUp(OutcomeKind.Unknown, error);
                    if (await keyStore.ExpiredAsync(named.Request) is { } expired)
                        return GiveUp(OutcomeKind.Failed, expired);
                    named = named.WithoutKeyRecord(answer.Outcome) with { Attempt = lookup.Attempt };
                    break;
                case NameVerdict.NoRoom when keyStore.NoRoomFor(named.Request) is { } refusal:
                    return GiveUp(OutcomeKind.Failed, refusal);
                case NameVerdict.Locked when isInDoubt:
                    return GiveUp(OutcomeKind.Unknown, answer.Outcome.Reason);
                case NameVerdict.NoRoom:
                    await Task.Delay(pause);
                    pause = Math.Min(2 * pause, LongestPause);
                    break;
                case NameVerdict.None when answer.Outcome is { Kind: OutcomeKind.Failed, IsInvalid: false }:
                    return End(GeneratedKey.OutcomeWithoutLookup(name), IdempotencyStore.NotLookedUp(answer.Outcome.Reason));
                default:
                    // The register may have recognized a copy that this very call forwarded.
                    return isInDoubt ? answer with { Outcome = answer.Outcome with { IsReplay = false } } : answer;
            }

            if (Stopwatch.GetElapsedTime(began) >= settings.OperationTimeout)
                return GiveUp(answer.Outcome.Kind, answer.Outcome.Reason);

            ConsensusAnswer GiveUp(OutcomeKind kind, string? reason) => RegisterMetrics.GivenUp(began, End(kind, reason), isRead: false);

            ConsensusAnswer End(OutcomeKind kind, string? reason) => answer with
            {
                Outcome = isInDoubt
                    ? new Outcome(OutcomeKind.Unknown, null, default, $"a copy sent to another node may take effect; on this node: {reason}")
                    : answer.Outcome with { Kind = kind, Reason = reason },
            };
        }
    }

    private static ConsensusAnswer Answered(in KeyRecord receipt, in IdempotentOperation named, bool hasCopyInDoubt) => new(
        KeyedRequest.IsSame(receipt.Request, named.Request)
            ? new Outcome(OutcomeKind.Done, receipt.Version, receipt.Reply, Reason: null) { IsReplay = !hasCopyInDoubt }
            : Outcome.NameReused,
        Age: null,
        LastQuorumContact: null);

    /// <summary>
    /// Derives an operation ID from a scope, such as a register, and an idempotency key. With 128 bits of SHA-256, accidental collisions
    /// are negligible.
    /// </summary>
    internal static OpId Identity(string scope, string name)
    {
        if (name.Length is 0 or > MaxName)
            throw new FormatException($"an idempotency key has 1 to {MaxName} characters; this one has {name.Length}");
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{scope}\n{name}"));
        return new OpId(BitConverter.ToUInt64(hash, 0), BitConverter.ToUInt64(hash, sizeof(ulong)));
    }
}
