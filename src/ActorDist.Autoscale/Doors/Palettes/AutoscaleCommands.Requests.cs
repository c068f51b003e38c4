using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Membership.Hurry;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Sharding;
using Akka.Cluster.Sharding;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;
using OutcomeKind = ActorDist.Core.Consensus.OutcomeKind;

namespace ActorDist.Autoscale.Doors.Palettes;

/// <summary>The commands about requests to scale.</summary>
internal sealed partial class AutoscaleCommands
{
    private void ProcessRequests(ScalingRequestSettings settings, RequestTelemetry telemetry, GroupEffectStore? effects, RequestLoad.Admit? admit)
    {
        var region = ClusterSharding.Get(Context.System).ShardRegion(ScalingRequestRegistration.TypeName);
        var requests = new ScalingRequestClient(region, settings, telemetry) { Removals = Removals.Get(Context.System) };
        Process("submit", (_, arguments) =>
        {
            var (id, group) = (arguments.Required("id"), arguments.Required("group"));
            var change = arguments.Integer("change", -ScalingRequest.MaxChange, ScalingRequest.MaxChange);
            var request = new ScalingRequest(id, group, change);
            if (effects is null || !group.Contains('/', StringComparison.Ordinal))
                Answer(() => SubmitAsync(requests, request));
            else if (request.Validate() is { } error)
                throw new CommandRefusedException(error);
            else
                Answer(() => ScaleAsync(requests, effects.Answers, request));
        });
        Process("request", (_, arguments) => AnswerReply(requests.ShowAsync(arguments.Required("id"), CancellationToken.None)));
        Process("owner", (_, arguments) => Context.ActorOf(EntitySearch.Props(
            Sender, region, ScalingRequestRegistration.TypeName, Checked(arguments.Required("id")))));
        Process("load", (_, arguments) => Context.ActorOf(RequestLoad.Props(
            Sender,
            requests,
            admit,
            Checked(arguments.ArgumentValue("prefix") ?? $"load-{Guid.NewGuid():N}"[..13]),
            arguments.Integer("count", 1, RequestLoad.MaxCount),
            arguments.Integer("concurrency", 1, RequestLoad.MaxConcurrency))));
    }

    private async Task<CommandResponse> SubmitAsync(ScalingRequestClient requests, ScalingRequest request)
    {
        var reply = await requests.SubmitAsync(request, CancellationToken.None);
        return reply is { Outcome: Outcome.Executed, Effect: { } effect }
            ? RowOf(reply, await LimitAsync(effect.GroupId, effect.RequestId))
            : RowOf(reply);
    }

    /// <summary>Reads from the group's history how its minimum or maximum limited a request. Null if the history has no such entry.</summary>
    private async Task<Limit?> LimitAsync(string group, string requestId)
    {
        var key = CommandStamp.Of(0, Guid.Empty, requestId, []).Key;
        try
        {
            var state = await _groups.FindAsync(group) is { } name ? await _groups.ReadAsync(name) : null;
            return state?.History.Activities.LastOrDefault(activity => activity.Subject == key) is { } limited
                ? new Limit(limited.To - limited.From, limited.Detail)
                : null;
        }
        catch (Exception e) when (e is QuorumUnavailableException or AmbiguousNameException)
        {
            // The request was executed, so this must not turn its answer into a failure.
            return new Limit(Applied: null, $"could not check the group's limits: {e.Message}");
        }
    }

    /// <summary>Submits like <see cref="SubmitAsync"/>, but prints the group's row.</summary>
    private async Task<CommandResponse> ScaleAsync(ScalingRequestClient requests, RequestAnswers answers, ScalingRequest request)
    {
        var (reply, answer) = await answers.SubmitAsync(
            ScalingEffect.Of(request), () => requests.SubmitAsync(request, CancellationToken.None), IsFinal);
        if (!IsFinal(reply))
            answer = new GroupAnswer(request.GroupId, reply.Outcome == Outcome.Failed ? OutcomeKind.Failed : OutcomeKind.Unknown, null, reply.Error);
        if (answer is null)
            return RowOf(reply);
        var isExecuted = answer.Reply?.Outcome is GroupOutcome.Done or GroupOutcome.NoChange;
        return Row(answer, "scaled", isExecuted ? await LimitAsync(answer.Group, request.RequestId) : null);

        static bool IsFinal(Reply reply) => reply.Outcome == Outcome.Executed || reply.Cause == FailureCause.Conflict;
    }

    private static string Checked(string id) =>
        ScalingRequest.ValidateId("the ID", id) is { } error ? throw new CommandRefusedException(error) : id;

    private static CommandResponse RowOf(Reply reply, Limit? limit = null)
    {
        var outcome = reply.Outcome.ToString().ToLowerInvariant();
        var text = reply.Effect is { } effect
            ? RowText.Of($"{reply.RequestId} | {outcome} | {effect.GroupId} {effect.Change:+0;-0} | owner {reply.Owner}") + limit?.Column
            : RowText.Of($"{reply.RequestId} | {outcome} | {reply.Error}");
        var data = new
        {
            reply.RequestId,
            Outcome = outcome,
            reply.Effect?.GroupId,
            reply.Effect?.Change,
            reply.Owner,
            reply.Error,
            Limit = limit,
        };
        return reply.Outcome is Outcome.Executed
            ? new CommandResponse(text, data: data)
            : new ErroredCommandResponse(
                reply.Outcome is Outcome.Absent ? $"{reply.RequestId} | absent | no request with this ID was executed" : text, data: data)
            {
                Fault = reply.Outcome switch
                {
                    Outcome.Absent => CommandFault.Absent,
                    Outcome.Unknown => CommandFault.Unknown,
                    _ => CommandFault.Refused,
                },
            };
    }

    private void AnswerReply(Task<Reply> reply) => Answer(async () => RowOf(await reply));

    private sealed record Limit(int? Applied, string Message)
    {
        internal string Column => RowText.Of($" | {Message}");
    }
}
