using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>An entry in a group's history.</summary>
/// <param name="AtMs">The time in Unix milliseconds.</param>
/// <param name="Kind">The type of event.</param>
/// <param name="Outcome">Success, or the reason for a rejection.</param>
/// <param name="RequestId">The request that caused the event.</param>
/// <param name="From">The desired size before the event.</param>
/// <param name="To">The desired size after the event.</param>
/// <param name="Subject">The policy or webhook, or the <see cref="CommandStamp.Key"/> of a request that hit a limit. Otherwise
/// empty.</param>
/// <param name="Detail">Text that depends on the kind, such as a server ID, a count or an error.</param>
public sealed record Activity(
    long AtMs, ActivityKind Kind, GroupOutcome Outcome, Guid RequestId, int From, int To, Guid Subject, string Detail)
{
    internal byte[] Encode() => GroupWire.Encode(this, static (Activity activity, ref SpanWriter writer) =>
    {
        writer.Unsigned((ulong)activity.AtMs);
        writer.Byte((byte)activity.Kind);
        writer.Byte((byte)activity.Outcome);
        writer.Id(activity.RequestId);
        writer.Unsigned((ulong)activity.From);
        writer.Unsigned((ulong)activity.To);
        writer.Flag(activity.Subject != Guid.Empty);
        if (activity.Subject != Guid.Empty)
            writer.Id(activity.Subject);
        writer.Text(GroupWire.Cut(activity.Detail, GroupLimits.MaxDetailBytes));
    });

    internal static Activity Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        return new Activity(
            reader.NonNegative("time"),
            reader.OneOf("activity", ActivityKind.ScaleAsked),
            reader.OneOf("outcome", GroupOutcome.Superseded),
            reader.Id(encoded, "request ID"),
            reader.Number("from", int.MaxValue),
            reader.Number("to", int.MaxValue),
            reader.Flag("has subject") ? reader.Id(encoded, "subject") : Guid.Empty,
            reader.Text(encoded, "detail"));
    }
}

/// <summary>The type of an event in a group's history.</summary>
public enum ActivityKind : byte
{
    /// <summary>The group was created.</summary>
    Created,

    /// <summary>The configuration was replaced.</summary>
    Configured,

    /// <summary>The launch configuration was replaced.</summary>
    LaunchChanged,

    /// <summary>A client executed a policy directly.</summary>
    PolicyExecuted,

    /// <summary>A policy was executed through one of its webhooks.</summary>
    WebhookExecuted,

    /// <summary>A policy's schedule fired.</summary>
    ScheduleFired,

    /// <summary>Convergence was requested.</summary>
    ConvergeAsked,

    /// <summary>The group was paused.</summary>
    Paused,

    /// <summary>The group was resumed.</summary>
    Resumed,

    /// <summary>A client removed a specific server.</summary>
    ServerRemoved,

    /// <summary>Servers were chosen to be deleted.</summary>
    VictimsChosen,

    /// <summary>Convergence had nothing left to do. If the group still differed from its desired size, the detail says why.</summary>
    Converged,

    /// <summary>The group entered the error state.</summary>
    Failed,

    /// <summary>The group left the error state.</summary>
    Recovered,

    /// <summary>Deletion of the group was requested.</summary>
    DeletionAsked,

    /// <summary>A size change was requested directly, without a policy.</summary>
    ScaleAsked,
}
