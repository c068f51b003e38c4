using ActorDist.Management.Timelines;

namespace ActorDist.Cluster.Events.Gathering;

/// <summary>Converts an event's fields to and from their Protobuf message. An absent field stays absent.</summary>
internal static class EventFieldsEncoding
{
    public static Schema.Fields? Encode(EventFields? fields)
    {
        if (fields is null)
            return null;
        var schema = new Schema.Fields { RefusedBy = { fields.RefusedBy ?? [] }, Replicas = { fields.Replicas ?? [] } };
        if (fields.Group is { } group)
            schema.Group = group;
        if (fields.Change is { } change)
            schema.Change = change;
        if (fields.IsCutShort is { } isCutShort)
            schema.IsCutShort = isCutShort;
        if (fields.Outcome is { } outcome)
            schema.Outcome = outcome;
        if (fields.BypassedOwner is { } bypassedOwner)
            schema.BypassedOwner = bypassedOwner;
        if (fields.Rejection is { } rejection)
            schema.Rejection = rejection;
        if (fields.LostConnection is { } lostConnection)
            schema.LostConnection = lostConnection;
        if (fields.SkewMs is { } skewMs)
            schema.SkewMs = skewMs;
        if (fields.Epoch is { } epoch)
            schema.Epoch = epoch;
        return schema;
    }

    public static EventFields? Decode(Schema.Fields? schema)
    {
        if (schema is null)
            return null;
        return new EventFields
        {
            Group = schema.HasGroup ? schema.Group : null,
            Change = schema.HasChange ? schema.Change : null,
            IsCutShort = schema.HasIsCutShort ? schema.IsCutShort : null,
            Outcome = schema.HasOutcome ? schema.Outcome : null,
            BypassedOwner = schema.HasBypassedOwner ? schema.BypassedOwner : null,
            Rejection = schema.HasRejection ? schema.Rejection : null,
            LostConnection = schema.HasLostConnection ? schema.LostConnection : null,
            RefusedBy = schema.RefusedBy.Count > 0 ? schema.RefusedBy : null,
            SkewMs = schema.HasSkewMs ? schema.SkewMs : null,
            Epoch = schema.HasEpoch ? schema.Epoch : null,
            Replicas = schema.Replicas.Count > 0 ? schema.Replicas : null,
        };
    }
}
