using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using static ActorDist.Cluster.Registers.OldCopies.ReturnProtocol;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>Converts the messages of <see cref="ReturnProtocol"/> to and from Protobuf.</summary>
internal static class ReturnWire
{
    public static Schema.DiskMark Encode(Told told) => EncodeMark(new KnownMark(told.Disk, told.Generation, told.Mark));

    public static Told Decode(Schema.DiskMark told)
    {
        var known = DecodeMark(told);
        return new Told(known.Disk, known.Mark, known.Generation);
    }

    public static Schema.Compare Encode(Compare compare) => new()
    {
        Disk = ReplicaWire.Encode(compare.From.Id),
        Name = compare.From.Name,
        Incarnation = compare.Report.Mark.Incarnation,
        Start = compare.Report.Mark.Start,
        Synced = compare.Report.Mark.Synced,
        Report = EncodeReport(compare.Report),
        Others = { compare.Marks.Select(EncodeMark) },
    };

    public static Compare Decode(Schema.Compare compare) => new(
        new Member(ReplicaWire.Decode(compare.Disk), compare.Name),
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
        if (compared.OtherProcess is { } address)
            encoded.OtherProcess = address;
        return encoded;
    }

    public static Compared Decode(Schema.Compared compared) => new(
        new Member(ReplicaWire.Decode(compared.Disk), compared.Name),
        DecodeReport(compared.Report),
        [.. compared.Others.Select(DecodeMark)],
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

    private static Schema.DiskReport EncodeReport(DiskReport report) => new()
    {
        History = DiskHistoryStore.Encode(report.History),
        Synced = report.Synced,
        WasAdmitted = report.WasAdmitted,
        IsOldCopy = report.IsOldCopy,
    };

    private static DiskReport DecodeReport(Schema.DiskReport report) =>
        new(DiskHistoryStore.Decode(report.History), report.Synced, report.WasAdmitted, report.IsOldCopy);
}
