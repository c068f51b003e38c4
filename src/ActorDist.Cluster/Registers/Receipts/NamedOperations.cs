using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>
/// The one rule for operations that clients name: the same name is answered the same and changes nothing, at any node, however much else has
/// happened, for as long as <see cref="ReceiptSettings.Remember"/> says. A register remembers what it did itself; before it needs the room, that is
/// moved into receipts, and whoever finds that it may have been looks there.
/// </summary>
/// <param name="registers">Carries the operations out.</param>
/// <param name="book">The receipts.</param>
/// <param name="settings">How long an operation may take.</param>
internal sealed class NamedOperations(ConsensusClient registers, ReceiptBook book, RegisterSettings settings) : IConsensus
{
    /// <summary>Longest name, in characters: twice what a door takes, for what a capability adds to it.</summary>
    private const int MaxName = 512;

    private const int ShortestPause = 2;
    private const int LongestPause = 100;

    /// <inheritdoc/>
    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        options.IdempotencyKey is { } name && options.Read is null
            ? ExecuteAsync(key, body, options, name)
            : registers.ExecuteAsync(key, body, options);

    /// <inheritdoc/>
    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);

    private async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, string name)
    {
        var named = new NamedOperation(Identity(key.Text, name), KeyedRequest.Of((options.Request ?? body).Span), Releases: null);
        var (began, pause) = (Stopwatch.GetTimestamp(), ShortestPause);
        while (true)
        {
            var left = settings.OperationTimeout - Stopwatch.GetElapsedTime(began);
            var answer = await registers.PresentAsync(key, body, options, named, left);
            switch (answer.Outcome.Name)
            {
                case NameVerdict.LookAgain:
                    var (receipt, outcome) = await book.FindAsync(named.Id);
                    if (receipt is { } found)
                        return Answered(found, named);
                    if (outcome.Kind != OutcomeKind.Done)
                        return answer with { Outcome = answer.Outcome with { Reason = $"whether it was done before is not known: {outcome.Reason}" } };
                    named = named.WithoutReceipt(answer.Outcome);
                    break;
                case NameVerdict.NoRoom when book.Refusal is { } refusal:
                    return RegisterMetrics.GivenUp(began, answer with { Outcome = answer.Outcome with { Reason = refusal } }, isRead: false);
                case NameVerdict.NoRoom:
                    await Task.Delay(pause);
                    pause = Math.Min(2 * pause, LongestPause);
                    break;
                default:
                    return answer;
            }

            if (Stopwatch.GetElapsedTime(began) >= settings.OperationTimeout)
                return RegisterMetrics.GivenUp(began, answer, isRead: false);
        }
    }

    private static ConsensusAnswer Answered(in Receipt receipt, in NamedOperation named) => new(
        KeyedRequest.IsSame(receipt.Request, named.Request)
            ? new Outcome(OutcomeKind.Done, receipt.Version, receipt.Reply, Reason: null)
            : Outcome.NameReused,
        Age: null,
        LastQuorumContact: null);

    /// <summary>The same for the same scope, such as a register, and name at every node; 128 bits of a cryptographic hash do not meet by chance.</summary>
    internal static OpId Identity(string scope, string name)
    {
        if (name.Length is 0 or > MaxName)
            throw new FormatException($"an idempotency key has 1 to {MaxName} characters; this one has {name.Length}");
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{scope}\n{name}"));
        return new OpId(BitConverter.ToUInt64(hash, 0), BitConverter.ToUInt64(hash, sizeof(ulong)));
    }
}
