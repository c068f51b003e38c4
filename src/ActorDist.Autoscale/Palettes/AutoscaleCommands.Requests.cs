using System.Text.Json;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Bypass;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Membership.Acceleration;
using ActorDist.Cluster.Registers;
using ActorDist.Management.Commands;
using ActorDist.Management.Sharding;
using Akka.Cluster.Sharding;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;
using OutcomeKind = ActorDist.Core.Consensus.OutcomeKind;

namespace ActorDist.Autoscale.Palettes;

/// <summary>The commands for scaling requests.</summary>
internal sealed partial class AutoscaleCommands
{
    private void ProcessRequests(
        ScalingRequestSettings settings, RequestTelemetry telemetry, RequestExecutor? effects, RequestLoad.Admit? admit)
    {
        var region = ClusterSharding.Get(Context.System).ShardRegion(ScalingRequestRegistration.TypeName);
        var requests = new ScalingRequestClient(region, settings, telemetry)
        {
            Removals = Removals.Get(Context.System),
            Bypass = OwnerBypass.Of(Context.System),
        };
        var shards = new ScalingRequestExtractor(settings.Shards);
        Process("submit", (_, arguments) =>
        {
            var (id, group) = (arguments.Required("id"), arguments.Required("group"));
            var change = arguments.Integer("change", -ScalingRequest.MaxChange, ScalingRequest.MaxChange);
            var request = new ScalingRequest(id, group, change);
            var hasGroupRow = effects is not null && group.Contains('/', StringComparison.Ordinal);
            if (request.Validate() is not { } error)
                Answer(() => SubmitAsync(requests, effects?.Answers, request, shards.ShardId(id, messageHint: null), hasGroupRow));
            else if (hasGroupRow)
                throw new CommandRefusedException(error);
            else
                Answer(async () => RowOf(await requests.SubmitAsync(request, CancellationToken.None)));
        });
        Process("request", (command, arguments) => Answer(async () =>
        {
            var reply = await requests.ShowAsync(arguments.Required("id"), CancellationToken.None);
            if (!command.IsForTerminal || reply.Effect is not { } effect)
                return RowOf(reply);
            var report = effects is null ? new RequestReport() : await effects.Answers.LookUpAsync(effect);
            var shard = shards.ShardId(effect.RequestId, messageHint: null);
            return RowOf(reply).OnTerminal(() => AutoscaleTables.Request(effect, report with { IsRepeat = false }, shard, reply.Owner));
        }));
        Process("owner", (_, arguments) => Context.ActorOf(EntitySearch.Props(
            Sender, region, ScalingRequestRegistration.TypeName, Checked(arguments.Required("id")))));
        Process("load", (_, arguments) => Context.ActorOf(RequestLoad.Props(
            Sender,
            requests,
            effects is null ? null : new LoadGroups(_groups.Names),
            admit,
            Checked(arguments.ArgumentValue("prefix") ?? $"load-{Guid.NewGuid():N}"[..13]),
            arguments.Integer("count", 1, RequestLoad.MaxCount),
            arguments.Integer("concurrency", 1, RequestLoad.MaxConcurrency))));
    }

    /// <summary>
    /// Submits a request. Terminal output is a table. Other output is the group's result row if the group was given with its tenant, and
    /// otherwise the request's row.
    /// </summary>
    private async Task<CommandResponse> SubmitAsync(
        ScalingRequestClient requests, RequestAnswers? answers, ScalingRequest request, string shard, bool hasGroupRow)
    {
        var effect = ScalingEffect.Of(request);
        var (reply, report) = answers is null ? (await SendAsync(), new RequestReport())
            : await answers.SubmitAsync(effect, SendAsync, IsFinal);
        var kind = reply.Outcome == Outcome.Failed ? OutcomeKind.Failed : OutcomeKind.Unknown;
        var answer = IsFinal(reply) ? report.Answer : new GroupAnswer(request.GroupId, kind, null, reply.Error);
        var isExecuted = reply.Outcome == Outcome.Executed;
        var limit = isExecuted ? await LimitAsync(answer?.Group ?? request.GroupId, request.RequestId) : null;
        var row = hasGroupRow && answer is not null ? Row(answer, "scaled", limit) : RowOf(reply, limit);
        if (!isExecuted)
            return row.OnTerminal(() => AutoscaleTables.NotExecuted(reply, request.GroupId, answer));

        var data = JsonSerializer.SerializeToNode(row.Data, JsonSerializerOptions.Web)!;
        (data["requestId"], data["shard"], data["owner"]) = (request.RequestId, shard, reply.Owner);
        (data["sizeBefore"], data["sizeAfter"], data["isRepeat"]) = (report.Before, report.After, report.IsRepeat);
        if (reply.BypassedOwner)
            data["bypassedOwner"] = true;
        var owner = reply.BypassedOwner ? $"{reply.Owner} (bypassed the unavailable owner)" : reply.Owner;
        var table = AutoscaleTables.Request(effect, report, shard, owner);
        var note = limit?.Message;
        return row is ErroredCommandResponse { Fault: var fault }
            ? new ErroredCommandResponse(row.Msg, data: data) { Fault = fault }.OnTerminal(() => $"{note ?? "nothing changed"}\n{table}")
            : new CommandResponse(row.Msg, data: data).OnTerminal(() => TextTable.Lines(table, note is null ? null : $"note: {note}"));

        Task<Reply> SendAsync() => requests.SubmitAsync(request, CancellationToken.None);

        static bool IsFinal(Reply reply) => reply.Outcome == Outcome.Executed || reply.Cause == FailureCause.Conflict;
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

    private sealed record Limit(int? Applied, string Message)
    {
        internal string Column => RowText.Of($" | {Message}");
    }
}
