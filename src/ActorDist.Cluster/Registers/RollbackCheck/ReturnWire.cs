using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.RollbackCheck;
using static ActorDist.Cluster.Registers.RollbackCheck.ReturnProtocol;

namespace ActorDist.Cluster.Registers.RollbackCheck;

/// <summary>Converts the messages of <see cref="ReturnProtocol"/> to and from Protobuf.</summary>
internal static class ReturnWire
{
    public static Schema.DiskMark Encode(Told told) => EncodeMark(new KnownMark(told.Disk, told.Generation ?? 0, told.Mark));

    public static Told Decode(Schema.DiskMark told)
    {
        var known = DecodeMark(told);
        return new Told(known.Disk, known.Mark, told.HasGeneration ? told.Generation : null);
    }

    public static Schema.Compare Encode(Compare compare) => new()
    {
        Disk = ReplicaWire.Encode(compare.From.Id),
        Name = compare.From.Name,
        Incarnation = compare.Mark.Incarnation,
        Start = compare.Mark.Start,
        Synced = compare.Mark.Synced,
        Report = EncodeReport(compare.Report),
        Others = { compare.Marks.Select(EncodeMark) },
    };

    public static Compare Decode(Schema.Compare compare) => new(
        new Member(ReplicaWire.Decode(compare.Disk), compare.Name),
        new DiskMark(compare.Incarnation, compare.Start, compare.Synced),
        DecodeReport(compare.Report),
        [.. compare.Others.Select(DecodeMark)]);

    public static Schema.Compared Encode(Compared compared)
    {
        var encoded = new Schema.Compared
        {
            Disk = ReplicaWire.Encode(compared.From.Id),
            Name = compared.From.Name,
            Report = EncodeReport(compared.Report),
            Others = { compared.Marks.Select(EncodeMark) },
        };
        if (compared.Lacks is { } lacks)
            encoded.Lacks = lacks;
        if (compared.OtherProcess is { } address)
            encoded.OtherProcess = address;
        return encoded;
    }

    public static Compared Decode(Schema.Compared compared) => new(
        new Member(ReplicaWire.Decode(compared.Disk), compared.Name),
        DecodeReport(compared.Report),
        [.. compared.Others.Select(DecodeMark)],
        compared.HasLacks ? compared.Lacks : null,
        compared.HasOtherProcess ? compared.OtherProcess : null);

    private static Schema.DiskMark EncodeMark(KnownMark known) => new()
    {
        Disk = ReplicaWire.Encode(known.Disk),
        Generation = known.Generation,
        Incarnation = known.Mark.Incarnation,
        Start = known.Mark.Start,
        Synced = known.Mark.Synced,
    };

    private static KnownMark DecodeMark(Schema.DiskMark mark) =>
        new(ReplicaWire.Decode(mark.Disk), mark.Generation, new DiskMark(mark.Incarnation, mark.Start, mark.Synced));

    private static Schema.DiskReport? EncodeReport(DiskReport? report) => report is null ? null : new()
    {
        History = DiskHistoryStore.Encode(report.History),
        Synced = report.Synced,
        WasAdmitted = report.WasAdmitted,
        IsOldCopy = report.IsOldCopy,
    };

    private static DiskReport? DecodeReport(Schema.DiskReport? report) =>
        report is null ? null : new(DiskHistoryStore.Decode(report.History), report.Synced, report.WasAdmitted, report.IsOldCopy);
}
