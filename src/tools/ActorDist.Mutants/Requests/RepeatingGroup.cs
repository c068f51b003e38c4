using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines;

namespace ActorDist.Mutants.Requests;

/// <summary>Broken: a group applies a scaling request once more. Its replies and the request's records stay as they should be.</summary>
internal sealed class RepeatingGroup : IStateMachine
{
    private readonly ScalingGroupStateMachine _own = new();

    public string Kind => _own.Kind;

    public bool IsRead(ReadOnlySpan<byte> body) => _own.IsRead(body);

    public ReadOnlyMemory<byte> InAnotherCluster(ReadOnlyMemory<byte> content, long nowMs) => _own.InAnotherCluster(content, nowMs);

    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var correct = _own.Apply(current, body);
        if (correct.Kind != TransitionKind.Changed || !ScaleBatch.Is(body.Span))
            return correct;

        var (batch, group) = (ScaleBatch.Decode(body.Span), GroupStateEncoding.Decode(correct.Content));
        foreach (var (request, result) in batch.Requests.Zip(batch.DecodeReply(correct.Reply.Span).Results))
        {
            if (result.Status == ScaleStatus.Decided && Resizes(current, batch with { Requests = [request] }))
                group = GroupDecisions.Decide(group, request.Command).Group!;
        }

        return correct with { Content = GroupStateEncoding.Encode(group) };
    }

    private bool Resizes(in Snapshot current, ScaleBatch batch) => _own.Apply(current, batch.Encode()) is { Kind: TransitionKind.Changed } next
        && GroupStateEncoding.Decode(next.Content).Desired != GroupStateEncoding.Decode(current.Content).Desired;
}
