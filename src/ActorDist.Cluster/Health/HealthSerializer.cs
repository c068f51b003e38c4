using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Serialization;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>The messages of <c>health.proto</c>.</summary>
internal sealed class HealthSerializer : ProtobufSerializer
{
    public HealthSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("ha", Schema.Ask.Parser, HealthReporter.Ask.Instance);
        Bind(
            "hr",
            Schema.Report.Parser,
            (HealthReporter.Report m) => new Schema.Report
            {
                Version = m.Version,
                AskedAt = m.AskedAt,
                AnsweredAt = m.AnsweredAt,
                Findings = { m.Findings.Select(Encode) },
            },
            m => new HealthReporter.Report(m.Version, m.AskedAt, m.AnsweredAt, [.. m.Findings.Select(Decode)]));
        Bind(
            "dp",
            Schema.DiskProbe.Parser,
            (DiskStallActor.Probe m) => new Schema.DiskProbe { SentAt = m.SentAt },
            m => new DiskStallActor.Probe(m.SentAt));
        Bind(
            "ds",
            Schema.DiskSynced.Parser,
            (DiskStallActor.Synced m) => new Schema.DiskSynced { Disk = ReplicaWire.Encode(m.Disk), SentAt = m.SentAt },
            m => new DiskStallActor.Synced(ReplicaWire.Decode(m.Disk), m.SentAt));
        Bind("ca", Schema.Ask.Parser, ConditionReporter.Ask.Instance);
        Bind(
            "cr",
            Schema.Condition.Parser,
            (ReplicaCondition m) => new Schema.Condition
            {
                Disk = ReplicaWire.Encode(m.Disk),
                CanWrite = m.CanWrite,
                IsRepaired = m.IsRepaired,
                Intent = (int)m.Intent,
            },
            m => new ReplicaCondition(ReplicaWire.Decode(m.Disk), m.CanWrite, m.IsRepaired, (StopIntent)m.Intent));
    }

    public override int Identifier => 1749;

    private static Schema.Finding Encode(HealthFinding finding) =>
        new() { Check = finding.Check, Status = (int)finding.Status, Message = finding.Message, Remedy = finding.Remedy ?? "" };

    private static HealthFinding Decode(Schema.Finding finding) =>
        new(finding.Check, (HealthStatus)finding.Status, finding.Message, finding.Remedy is "" ? null : finding.Remedy);
}
