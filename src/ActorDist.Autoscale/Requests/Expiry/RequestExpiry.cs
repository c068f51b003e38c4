using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Autoscale.Requests.Expiry;

/// <summary>On the cluster's leader, removes scaling requests that are older than the retention. Two leaders at once do no harm.</summary>
internal sealed class RequestExpiry : ReceiveActor, IWithTimers
{
    private const int Page = 100;
    private const int SweepsPerRetention = 8;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly IConsensus _consensus;
    private readonly TimeSpan _retention;
    private readonly TimeSpan _periodLength;
    private readonly TimeProvider _time;

    public RequestExpiry(IConsensus consensus, TimeSpan retention, TimeSpan periodLength, TimeProvider time)
    {
        _consensus = consensus;
        _retention = retention;
        _periodLength = periodLength;
        _time = time;
        ReceiveAsync<Sweep>(async sweep =>
        {
            if (await SweepPageAsync(sweep.After) is { } next)
                Self.Tell(new Sweep(next));
            else
                ScheduleSweep();
        });
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <inheritdoc />
    protected override void PreStart() => ScheduleSweep();

    private void ScheduleSweep() => Timers.StartSingleTimer(
        nameof(Sweep), new Sweep(""), TimeSpan.FromTicks(Math.Min(_retention.Ticks / SweepsPerRetention, TimeSpan.TicksPerHour)));

    /// <returns>The ID after which the next page begins, or null if this sweep is over.</returns>
    private async Task<string?> SweepPageAsync(string after)
    {
        var cluster = Akka.Cluster.Cluster.Get(Context.System);
        if (cluster.State.Leader != cluster.SelfAddress)
            return null;
        try
        {
            var keys = await _consensus.ListAsync(RequestTargetStateMachine.KindName, after, Page);
            var ids = keys.Select(key => key.Text[(RequestTargetStateMachine.KindName.Length + 1)..]).ToList();
            var page = await Task.WhenAll(ids.Select(ReadAsync));
            var period = await new RequestRegisters(_consensus).ReadPeriodAsync();
            var age = new RequestAge(_retention, _periodLength, period, _time.GetUtcNow().ToUnixTimeMilliseconds());
            var withTarget = page.Where(one => !one.Target.Reply.IsEmpty);
            await Task.WhenAll(withTarget.Select(one => ExpireAsync(one.Id, one.Effect, one.Target, age)));
            return ids.LastOrDefault();
        }
        catch (QuorumUnavailableException e)
        {
            _log.Warning("Expired scaling requests stay until the next sweep: {Error}", e.Message);
            return null;
        }
    }

    /// <summary>
    /// The target holds the request's time. It is read last, so that it is never older than the effect, and removed last, so that an
    /// interrupted removal is found again.
    /// </summary>
    private async Task<(string Id, Outcome Effect, Outcome Target)> ReadAsync(string id) => (
        id,
        await ExecuteAsync(EffectStateMachine.KeyOf(id), EffectCommand.Get(), ReadMode.Linearizable),
        await ExecuteAsync(RequestTargetStateMachine.KeyOf(id), RequestTargetStateMachine.Get(), ReadMode.Linearizable));

    private async Task ExpireAsync(string id, Outcome effect, Outcome target, RequestAge age)
    {
        var effectKey = EffectStateMachine.KeyOf(id);
        var targetKey = RequestTargetStateMachine.KeyOf(id);
        var record = RequestRecord.Of(id, effect: null, target.Reply.Span);
        if (age.Stamp(record) is { } stamped)
            await ExecuteAsync(targetKey, RequestTargetStateMachine.Swap(target.Reply, stamped), read: null);
        if (!age.IsExpired(record))
            return;
        if (!effect.Reply.IsEmpty)
            await ExecuteAsync(effectKey, RequestRemoval.At(effect.Version!.Value), read: null);
        await ExecuteAsync(targetKey, RequestRemoval.At(target.Version!.Value), read: null);
    }

    private async Task<Outcome> ExecuteAsync(RegisterKey key, byte[] command, ReadMode? read)
    {
        var outcome = (await _consensus.ExecuteAsync(key, command, new OperationOptions(read, ProposeHere: true))).Outcome;
        return outcome.Kind == OutcomeKind.Done ? outcome : throw new QuorumUnavailableException($"{key}: {outcome.Reason}");
    }

    private sealed record Sweep(string After) : INoSerializationVerificationNeeded;
}
