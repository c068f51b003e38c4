using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Events;
using ActorDist.Core;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// The sharded entity for one request ID. It feeds its messages to a <see cref="ScalingRequestMachine{TWaiter}"/>, and performs the
/// resulting reads and writes on an <see cref="IEffectStore"/>.
/// </summary>
internal sealed class ScalingRequestActor : UntypedActor
{
    private readonly ScalingRequestMachine<IActorRef> _machine;
    private readonly IEffectStore _store;
    private readonly EntityTelemetry _telemetry;
    private readonly string _requestId;
    private bool _isPassivating;
    private bool _stopsWhenIdle;

    /// <summary>Creates the actor. Use <see cref="Props"/> to start it.</summary>
    public ScalingRequestActor(
        string requestId, string owner, IEffectStore store, ScalingRequestSettings settings, NodeEventLog events)
    {
        _requestId = requestId;
        _machine = new ScalingRequestMachine<IActorRef>(requestId, owner, settings.MaxWaiting) { WritesFirst = store.DetectsRepeats };
        _store = store;
        _telemetry = new EntityTelemetry(requestId, events);
    }

    /// <summary>Counts this node's entities. Null if their number is not limited.</summary>
    internal RequestEntities? Entities { get; init; }

    /// <summary>Whether it runs outside any shard, in place of a silent owner.</summary>
    internal bool IsStandIn { get; init; }

    /// <summary>Creates the entity's props. <paramref name="owner"/> is the name of the hosting node.</summary>
    public static Props Props(string requestId, string owner, IEffectStore store, ScalingRequestSettings settings, NodeEventLog events) =>
        Akka.Actor.Props.Create(() => new ScalingRequestActor(requestId, owner, store, settings, events));

    /// <inheritdoc />
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Show when _machine.Settled is { } settled:
                Sender.Tell(settled);
                break;
            case Submit submit:
                _telemetry.Received(submit, Sender, shard: IsStandIn ? null : Context.Parent, knowsAnswer: _machine.Settled is not null);
                Do(_machine.Submit(submit.Request, Sender));
                break;
            case Show:
                Do(_machine.Show(Sender));
                break;
            case EffectRead read:
                Do(_machine.OnRead(read));
                break;
            case EffectWrite write:
                // A stand-in is retried several times a second, and its failure is not the request's.
                if (!IsStandIn && write.Status is not (EffectWriteStatus.Written or EffectWriteStatus.Conflict))
                {
                    Context.GetLogger().Warning("Request {RequestId}: write {Status}: {Error}", _requestId, write.Status, write.Error);
                }

                Do(_machine.OnWritten(write), wrote: write is { Status: EffectWriteStatus.Written, Standing: null });
                break;
            case StopWhenIdle:
                _stopsWhenIdle = true;
                break;
            default:
                Unhandled(message);
                break;
        }

        if (!_machine.IsIdle)
            return;
        if (_stopsWhenIdle)
        {
            Context.Stop(Self);
        }
        else if (!_isPassivating && !_machine.IsInDoubt && Entities is { AreTooMany: true })
        {
            _isPassivating = true;
            Context.Parent.Tell(new Passivate(new StopWhenIdle()));
        }
    }

    /// <inheritdoc />
    protected override void PreStart() => Entities?.Count(1);

    /// <inheritdoc />
    protected override void PostStop()
    {
        Entities?.Count(-1);
        _telemetry.Dispose();
    }

    private void Do(IReadOnlyList<ScalingRequestMachine<IActorRef>.Output> outputs, bool wrote = false)
    {
        EventStamp cause = default;

        // The first answer after a write goes to the submission that caused it.
        var isReplay = !wrote;
        foreach (var output in outputs)
        {
            switch (output)
            {
                case ScalingRequestMachine<IActorRef>.Output.Answer answer:
                    var reply = _telemetry.Answering(answer.Waiter, answer.Reply, wrote, ref cause);
                    if (!reply.IsFinal && Entities is { IsDiskFull: true })
                    {
                        BranchProbe.Reached(RareBranch.OwnerReportedFullDisk);
                        reply = reply with { OwnerDiskIsFull = true };
                    }

                    if (isReplay && reply.Outcome == Outcome.Executed)
                        reply = reply with { IsReplay = true };
                    answer.Waiter.Tell(reply);
                    isReplay = true;
                    break;
                case ScalingRequestMachine<IActorRef>.Output.Read:
                    _ = _store.ReadAsync(_requestId).PipeTo(Self, failure: e => new EffectRead(null, e.Message));
                    break;
                case ScalingRequestMachine<IActorRef>.Output.Write write:
                    _ = _store.WriteAsync(write.Effect)
                        .PipeTo(Self, failure: e => new EffectWrite(EffectWriteStatus.Unknown, e.Message));
                    break;
            }
        }
    }

    private sealed record StopWhenIdle : INoSerializationVerificationNeeded;
}
