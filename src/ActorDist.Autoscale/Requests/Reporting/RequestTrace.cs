using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tracing;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Describes a scaling request's messages and registers for traces.</summary>
internal static class RequestTrace
{
    public const string KnowsAnswer = ", knows the answer";

    public static string SubjectOf(string id) => $"{EffectStateMachine.KindName}/{id}";

    public static TracedMessage Describe(IToScalingRequest message)
    {
        var subject = SubjectOf(message.RequestId);
        var verb = message is Submit ? "submit" : "show";
        return new TracedMessage(subject, subject, $"{verb} {message.RequestId}", ExpectsReply: true);
    }

    public static TracedMessage Describe(Reply reply) => new("", SubjectOf(reply.RequestId), RequestTelemetry.NameOf(reply.Outcome));

    public static void AddDescribers(TraceRecorder traces)
    {
        traces.Describers[EffectStateMachine.KindName] = static (_, _) => "request executed";
        traces.Describers[ScalingGroupStateMachine.KindName] = static (_, content) =>
            $"group size {GroupStateEncoding.Decode((ReadOnlyMemory<byte>)content).Desired}";
        traces.Describers[RequestTargetStateMachine.KindName] = static (key, content) =>
        {
            var id = key.Split('/', 2)[1];
            var record = RequestRecord.Of(id, effect: null, ((ReadOnlyMemory<byte>)content).Span);
            return $"request {record.State.ToString().ToLowerInvariant()}";
        };
    }

    /// <summary>The request's registers and its group's. If the group is not known yet, all groups are followed.</summary>
    public static async Task<string[]> SubjectsAsync(ScalingGroups groups, string id, string group)
    {
        string? found;
        try
        {
            found = await groups.FindAsync(group);
        }
        catch (Exception e) when (e is QuorumUnavailableException or AmbiguousNameException or FormatException)
        {
            // The request reports this itself.
            found = null;
        }

        var wildcard = found is null ? "*" : "";
        return [SubjectOf(id), $"{RequestTargetStateMachine.KindName}/{id}", $"{wildcard}{ScalingGroupStateMachine.KindName}/{found}"];
    }
}
