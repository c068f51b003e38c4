using System.Globalization;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum;

/// <summary>
/// A quorum store session with per-key read-your-writes and monotonic reads, for any r and w. A get fails if no reachable replica has the
/// versions that the session has seen.
/// </summary>
/// <remarks>
/// This node coordinates all requests. If it is a primary of the key, the session rarely waits, because the local replica has its writes
/// and answers first.
/// </remarks>
/// <exception cref="ArgumentOutOfRangeException">No guarantee is selected.</exception>
public sealed class QuorumSession(IQuorum quorum, SessionGuarantees guarantees = SessionGuarantees.All)
{
    /// <summary>The maximum number of keys that a session tracks. Requests for further keys are rejected.</summary>
    public const int MaxKeys = 10_000;

    private readonly Lock _gate = new();
    private readonly SessionToken _new = SessionToken.New(guarantees);
    private readonly Dictionary<QuorumKey, SessionToken> _seen = [];
    private readonly HashSet<QuorumKey> _underWay = [];

    /// <summary>Calls <see cref="IQuorum.GetAsync"/> within the session.</summary>
    /// <exception cref="InvalidOperationException">The session already has a pending request for this key.</exception>
    public Task<QuorumOutcome> GetAsync(QuorumKey key, QuorumOptions? options = null) =>
        DoAsync(key, options, own => quorum.GetAsync(key, own));

    /// <summary>Calls <see cref="IQuorum.PutAsync"/> within the session.</summary>
    /// <exception cref="InvalidOperationException">The session already has a pending request for this key.</exception>
    public Task<QuorumOutcome> PutAsync(
        QuorumKey key, ReadOnlyMemory<byte> value, ContextToken? context = null, QuorumOptions? options = null) =>
        DoAsync(key, options, own => quorum.PutAsync(key, value, context, own));

    /// <summary>Calls <see cref="IQuorum.DeleteAsync"/> within the session.</summary>
    /// <exception cref="InvalidOperationException">The session already has a pending request for this key.</exception>
    public Task<QuorumOutcome> DeleteAsync(QuorumKey key, ContextToken? context, QuorumOptions? options = null) =>
        DoAsync(key, options, own => quorum.DeleteAsync(key, context, own));

    private async Task<QuorumOutcome> DoAsync(QuorumKey key, QuorumOptions? options, Func<QuorumOptions, Task<QuorumOutcome>> request)
    {
        SessionToken seen;
        lock (_gate)
        {
            if (!_seen.TryGetValue(key, out seen))
            {
                if (_seen.Count + _underWay.Count >= MaxKeys)
                    return new QuorumOutcome(OutcomeKind.Failed, TooManyKeys) { IsInvalid = true };
                seen = _new;
            }

            if (!_underWay.Add(key))
                throw new InvalidOperationException(
                    $"This session already has a request in progress for {key}. Await it before sending the next.");
        }

        try
        {
            var outcome = await request((options ?? QuorumOptions.Default) with { Session = seen });
            if (outcome.Session is { } next)
            {
                lock (_gate)
                    _seen[key] = next;
            }

            return outcome;
        }
        finally
        {
            lock (_gate)
                _underWay.Remove(key);
        }
    }

    private static string TooManyKeys => string.Create(
        CultureInfo.InvariantCulture, $"the session remembers {MaxKeys} keys, which is the limit; begin another session");
}
