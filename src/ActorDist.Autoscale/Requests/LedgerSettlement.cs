using System.Text;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core;

namespace ActorDist.Autoscale.Requests;

/// <summary>Records the decisions that a ledger holds for crashed or slow owners. It never applies a request.</summary>
internal sealed class LedgerSettlement(IConsensus consensus) : ILedgerSettlement
{
    private readonly RequestRegisters _registers = new(consensus);
    private readonly GroupReads _groups = new(consensus);

    /// <inheritdoc />
    public async Task SettleAsync(string group)
    {
        if (await _groups.ReadAsync(group) is not { } state)
            return;
        var decided = state.Ledger.Open.Where(entry => entry.Result.Status == ScaleStatus.Decided).ToList();
        var haveClaims = await Task.WhenAll(decided.Select(RecordAsync));

        // An entry without a claim stays open, because a restore may be about to bring that claim back.
        ulong[] recorded = [.. decided.Where((_, i) => haveClaims[i]).Select(entry => entry.Token)];
        if (recorded.Length == 0)
            return;

        var closing = new ScaleBatch(Requests: [], Closed: recorded, Cancelled: []);
        await _registers.ExecuteAsync(new(ScalingGroupStateMachine.KindName, group), closing.Encode(), read: null);
    }

    /// <summary>Records the decision of an open entry. Returns false if its request has no claim.</summary>
    public async Task<bool> RecordAsync(RequestLedger.Entry entry)
    {
        if (await _registers.ReadClaimAsync(Encoding.UTF8.GetString(entry.Id.Span), entry.Token) is not { } claim)
            return false;

        // Most entries are recorded, and open only because no later batch has closed them.
        if (claim.Replay is null)
        {
            BranchProbe.Reached(RareBranch.LedgerSettled);
            await _registers.UpdateAsync(claim.With(entry.Result));
        }

        return true;
    }
}
