using System.Globalization;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Quorum;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Reports.QuorumReportProtocol;

namespace ActorDist.Cluster.Quorum.Reports;

/// <summary>Answers what any node may ask about this node's quorum replica.</summary>
internal sealed class QuorumReporter : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user, the same on every node: peers are found by it.</summary>
    public const string Name = "quorum-reporter";

    /// <summary>Of a page, which is one message. An object above <see cref="MaxBytes"/> ends its page and is read in slices.</summary>
    private const int MaxObjects = 500;

    private const int MaxBytes = 1024 * 1024;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SliceTimeout = TimeSpan.FromSeconds(30);
    private readonly QuorumEngine _engine;
    private readonly Dictionary<long, byte[]> _large = [];

    /// <summary>Made by <see cref="Props"/>.</summary>
    public QuorumReporter(QuorumEngine engine)
    {
        _engine = engine;
        Receive<AskReport>(_ => Answer(engine.CallAsync((on, _) => new Report(ReportOf(on)))));
        Receive<Inspect>(inspect => Answer(engine.CallAsync((on, _) => new Inspection(InspectionOf(inspect.Key, on)))));
        Receive<Repair>(_ => Answer(RepairAsync()));
        Receive<ListObjects>(OnList);
        Receive<Objects>(page => Sender.Tell(SetLargeAside(page)));
        Receive<Status.Failure>(failure => Sender.Tell(failure));
        Receive<ReadSlice>(read => Sender.Tell(new Slice(Read(read))));
        Receive<Abandoned>(abandoned => { _large.Remove(abandoned.Id); });
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    private ReplicaRing Ring => _engine.Replica?.Ring ?? ReplicaRing.Empty;

    /// <summary>The actor's props.</summary>
    public static Props Props(QuorumEngine engine) => Akka.Actor.Props.Create(() => new QuorumReporter(engine));

    private static QuorumReport ReportOf(QuorumEngine engine)
    {
        var statistics = engine.Replica?.Statistics;
        var ring = engine.Replica?.Ring ?? ReplicaRing.Empty;
        return new QuorumReport(
            engine.Node.Name,
            engine.Node.Id.ToString(),
            engine.WaitingFor,
            statistics?.Requests ?? 0,
            statistics?.Repairs ?? 0,
            statistics?.HandedOff ?? 0,
            statistics?.Exchanges ?? 0,
            statistics?.Exchanged ?? 0,
            statistics?.IsTreeBuilt ?? false,
            engine.Hints.ToDictionary(pair => ring.NameOf(pair.Key), pair => pair.Value, StringComparer.Ordinal),
            engine.Traffic.Requests,
            engine.Traffic.HandOff,
            engine.Traffic.AntiEntropy);
    }

    private static QuorumInspection InspectionOf(QuorumKey key, QuorumEngine engine)
    {
        if (engine.Replica?.Inspect(key) is not { Object: var held, Epoch: var epoch })
            return new QuorumInspection(engine.Node.Name, "", 0, 0, "", 0);
        return new QuorumInspection(
            engine.Node.Name,
            held.Mode == BucketMode.LastWriteWins ? "" : ClockText.Of(held.Context.Clock, engine.Replica.Ring),
            held.SiblingCount,
            held.ValueBytes,
            held.Digest.ToString("x16", CultureInfo.InvariantCulture),
            epoch);
    }

    private static Objects PageOf(ListObjects list, QuorumEngine engine)
    {
        if (list.Only.Length > 0)
        {
            var key = new QuorumKey(list.Only);
            var record = engine.Load(list.HintFor, key);
            return new Objects(record is null ? [] : [new(key, record.Object)], IsLast: true, [.. engine.Hints.Keys], Large: null);
        }

        var page = engine.Page(list.HintFor, list.After.Length == 0 ? null : new QuorumKey(list.After), MaxObjects, MaxBytes);
        var objects = page.Records.Select(pair => new QuorumProtocol.KeyedObject(pair.Key, pair.Value.Object));
        return new Objects([.. objects], !page.IsFull, [.. engine.Hints.Keys], Large: null);
    }

    private void OnList(ListObjects list) =>
        _ = _engine.CallAsync((on, _) => PageOf(list, on)).PipeTo(list.AcceptsLarge ? Self : Sender, Sender);

    private Objects SetLargeAside(Objects objects)
    {
        if (objects.Page is not [.., { Object.ValueBytes: > MaxBytes } last])
            return objects;
        var id = Random.Shared.NextInt64();
        _large[id] = VersionedObjectEncoding.Encode(last.Object);
        Timers.StartSingleTimer(id, new Abandoned(id), SliceTimeout);
        return objects with { Page = [.. objects.Page.SkipLast(1)], Large = new LargeObject(last.Key, id, _large[id].Length) };
    }

    private ReadOnlyMemory<byte> Read(ReadSlice read)
    {
        if (!_large.TryGetValue(read.Id, out var encoded))
            return default;
        var length = Math.Min(FramePieces.PieceBytes, encoded.Length - read.Offset);
        if (read.Offset + length == encoded.Length)
            _large.Remove(read.Id);
        else
            Timers.StartSingleTimer(read.Id, new Abandoned(read.Id), SliceTimeout);
        return encoded.AsMemory(read.Offset, length);
    }

    private void Answer<T>(Task<T> answer) => _ = answer.PipeTo(Sender, Self);

    /// <summary>One peer after the other: a replica drives one exchange at a time.</summary>
    private async Task<Repaired> RepairAsync()
    {
        var before = await _engine.CallAsync((on, _) => ReportOf(on));
        List<string> exchanged = [];
        List<string> failed = [];
        foreach (var peer in Ring.Members.Where(member => member.Id != _engine.Node.Id))
            (await ExchangeAsync(peer) ? exchanged : failed).Add(peer.Name);
        var after = await _engine.CallAsync((on, _) => ReportOf(on));
        return new Repaired(new QuorumRepair(
            _engine.Node.Name,
            exchanged,
            failed,
            after.Exchanged - before.Exchanged,
            after.AntiEntropyBytes - before.AntiEntropyBytes));
    }

    /// <summary>An exchange that is not answered ends by itself, so this waits for no time of its own.</summary>
    private async Task<bool> ExchangeAsync(Core.Consensus.Member peer)
    {
        var before = await _engine.CallAsync((on, _) =>
        {
            var exchanges = on.Replica!.Statistics.Exchanges;
            on.Repair(peer.Id);
            return exchanges;
        });
        using var timer = new PeriodicTimer(LookInterval);
        while (true)
        {
            var statistics = await _engine.CallAsync((on, _) => on.Replica!.Statistics);
            if (statistics.Exchanges > before || !statistics.IsExchanging)
                return statistics.Exchanges > before;
            await timer.WaitForNextTickAsync();
        }
    }

    private sealed record Abandoned(long Id) : INoSerializationVerificationNeeded;
}
