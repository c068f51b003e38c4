using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>A node's access to the registers of groups. Scaling requests and <see cref="ScalingGroups"/> share it.</summary>
internal sealed class GroupStore
{
    private readonly TimeProvider _time;
    private readonly NamedEffects? _effects;

    public GroupStore(IConsensus consensus, IConvergence convergence, TimeProvider time, NamedEffects? effects)
    {
        (_time, _effects, Convergence) = (time, effects, convergence);
        Reads = new GroupReads(consensus);
        var fixedNames = new FixedNames(consensus, Reads);
        Writes = new GroupWrites(consensus, convergence, Reads, fixedNames, time);
        Creator = new GroupCreator(consensus, Reads, Writes, time);
        Webhooks = new GroupWebhooks(consensus, Reads, Writes);
        Finder = new GroupFinder(Reads, fixedNames, time);
        Addressees = new AddresseeFinder(Finder, Reads, effects);
        Names = new GroupNames(Finder, Creator, time);
    }

    public IConvergence Convergence { get; }

    public GroupReads Reads { get; }

    public GroupWrites Writes { get; }

    public GroupCreator Creator { get; }

    public GroupWebhooks Webhooks { get; }

    public GroupFinder Finder { get; }

    public AddresseeFinder Addressees { get; }

    public GroupNames Names { get; }

    /// <inheritdoc cref="ScalingGroups.ComesBeforeAsync"/>
    public async Task<bool> ComesBeforeAsync(string tenant, DateTimeOffset moment, string? key)
    {
        var rejection = _time.GetUtcNow() < moment ? null : "the time has passed";
        return await CheckOnceAsync($"arrival at {tenant} before {moment:O}", key, () => Task.FromResult(rejection)) is null;
    }

    /// <summary>Runs a check whose result can change. Every copy of a request with a key gets the first result.</summary>
    /// <returns>The reason for the rejection, or null if the request passes. So does <paramref name="check"/>.</returns>
    public async Task<string?> CheckOnceAsync(string scope, string? key, Func<Task<string?>> check)
    {
        if (key is null || _effects is null)
            return await check();

        string? rejection = null;
        var choice = await _effects.ChooseAsync(scope, key, request: default, async () =>
        {
            rejection = await check();
            return rejection is null ? [1] : [];
        });
        if (choice is { Standing: ClaimStanding.Answered, Answer.IsEmpty: true, Rejection: null })
            choice = await _effects.RejectAsync(scope, key, rejection!);

        return choice.Standing == ClaimStanding.Answered ? choice.Rejection : throw new QuorumUnavailableException(choice.Reason);
    }
}
