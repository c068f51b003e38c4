using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Reserves a renamed group's old name for 5 to 10 minutes, so that a request between two renames does not create a third group.
/// A reservation is the idempotency record of a command to the tenant, with one key per period, so it needs no cleanup.
/// </summary>
internal sealed class VacatedNames(IConsensus consensus, TimeProvider time)
{
    private const long PeriodMs = 5 * TimeSpan.MillisecondsPerMinute;
    private const int ReadsAtOnce = 32;

    private static readonly byte[] Touch = new TenantCommand.Touch().Encode(), Get = new TenantCommand.Get().Encode();

    private long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Runs before a group is given a name.</summary>
    /// <exception cref="QuorumUnavailableException">The old name may not be reserved.</exception>
    public async Task ReserveAsync(string group, string newName)
    {
        if (await new GroupReads(consensus).ReadAsync(group) is not { Configuration.Name: var name }
            || string.Equals(name, newName, StringComparison.Ordinal))
        {
            return;
        }

        var nowMs = NowMs;
        for (var period = (nowMs - DesiredCapacity.MaxSkewMs) / PeriodMs; period <= (nowMs / PeriodMs) + 1; period++)
        {
            var keyed = new OperationOptions(IdempotencyKey: KeyOf(name, period)) { Request = Touch };
            var outcome = (await consensus.ExecuteAsync(TenantStateMachine.KeyOf(group.Split('/')[0]), Touch, keyed)).Outcome;
            if (outcome.Kind != OutcomeKind.Done)
                throw new QuorumUnavailableException($"the name '{name}' could not be reserved: {outcome.Reason}");
        }
    }

    /// <summary>Without a tenant, the name may have meant a group of any tenant.</summary>
    public async Task<bool> IsReservedAsync(string? tenant, string name)
    {
        var key = KeyOf(name, NowMs / PeriodMs);
        var tenants = tenant is null ? await new GroupReads(consensus).ListAllAsync(TenantStateMachine.KindName) : [tenant];
        foreach (var some in tenants.Chunk(ReadsAtOnce))
        {
            var records = await Task.WhenAll(some.Select(one => consensus.FindReplyAsync(TenantStateMachine.KeyOf(one), Get, key, Touch)));
            if (Array.Exists(records, record => record is not null))
                return true;
        }

        return false;
    }

    /// <summary>The name is hashed, because it can be as long as a whole key.</summary>
    private static string KeyOf(string name, long period) => $"vacated {CommandStamp.Of(0, Guid.Empty, name, []).Key} {period}";
}
