using System.Globalization;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using Akka.Actor;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;
using static ActorDist.Cluster.Quorum.Reports.QuorumReportProtocol;

namespace ActorDist.Cluster.Quorum.Reports;

/// <summary>Answers status, repair and backup requests for this node's quorum replica.</summary>
internal sealed class QuorumReporter : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "quorum-reporter";

    /// <summary>
    /// The limit per page, which is one message. An object above <see cref="MaxBytes"/> ends its page and is read in slices.
    /// </summary>
    private const int MaxObjects = 500;

    private const int MaxBytes = 1024 * 1024;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SliceTimeout = TimeSpan.FromSeconds(30);
    private readonly QuorumActors _actors;
    private readonly Dictionary<long, byte[]> _large = [];

    /// <summary>Created through <see cref="Props"/>.</summary>
    public QuorumReporter(QuorumActors actors)
    {
        _actors = actors;
        Receive<AskReport>(_ => Answer(ReportAsync()));
        Receive<Inspect>(inspect => Answer(InspectAsync(inspect.Key)));
        Receive<Repair>(_ => Answer(RepairAsync()));
        Receive<ListObjects>(OnList);
        Receive<Objects>(page => Sender.Tell(SetLargeAside(page)));
        Receive<Status.Failure>(failure => Sender.Tell(failure));
        Receive<ReadSlice>(read => Sender.Tell(new Slice(Read(read))));
        Receive<Abandoned>(abandoned => { _large.Remove(abandoned.Id); });
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    private ReplicaRing Ring => _actors.Ring;

    /// <summary>The actor's props.</summary>
    public static Props Props(QuorumActors actors) => Akka.Actor.Props.Create(() => new QuorumReporter(actors));

    private async Task<Report> ReportAsync()
    {
        var coordinator = await _actors.AskAsync<CoordinatorStatus>(new GetCoordinatorStatus());
        var (statistics, hints, traffic) = await _actors.StatusAsync();
        return new Report(new QuorumReport(
            _actors.Self.Name,
            _actors.Self.Id.ToString(),
            _actors.WaitingFor,
            coordinator.Requests,
            coordinator.Repairs,
            statistics?.HandedOff ?? 0,
            statistics?.Exchanges ?? 0,
            statistics?.Exchanged ?? 0,
            statistics?.IsTreeBuilt ?? false,
            hints.ToDictionary(pair => Ring.NameOf(pair.Key), pair => pair.Value, StringComparer.Ordinal),
            traffic.Requests,
            traffic.HandOff,
            traffic.AntiEntropy));
    }

    private async Task<Inspection> InspectAsync(QuorumKey key)
    {
        if ((await _actors.AskAsync<Records>(new LoadRecord(HintFor: null, key))).Page is not [{ Value: { Object: var held, Epoch: var epoch } }])
            return new Inspection(new QuorumInspection(_actors.Self.Name, "", 0, 0, "", 0));
        return new Inspection(new QuorumInspection(
            _actors.Self.Name,
            held.Mode == BucketMode.LastWriteWins ? "" : ClockText.Of(held.Context.Clock, Ring),
            held.SiblingCount,
            held.ValueBytes,
            held.Digest.ToString("x16", CultureInfo.InvariantCulture),
            epoch));
    }

    private async Task<Objects> ListAsync(ListObjects list)
    {
        var (page, isLast, targets) = await _actors.AskAsync<Records>(list.Only.Length > 0
            ? new LoadRecord(list.HintFor, new QuorumKey(list.Only))
            : new ScanRecords(list.HintFor, list.After.Length == 0 ? null : new QuorumKey(list.After), MaxObjects, MaxBytes));
        return new Objects([.. page.Select(pair => new QuorumProtocol.KeyedObject(pair.Key, pair.Value.Object))], isLast, targets, Large: null);
    }

    private void OnList(ListObjects list) => _ = ListAsync(list).PipeTo(Self, Sender);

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

    /// <summary>Repairs with the peers sequentially, because a replica runs one exchange at a time.</summary>
    private async Task<Repaired> RepairAsync()
    {
        var before = (await ReportAsync()).Content;
        List<string> exchanged = [];
        List<string> failed = [];
        foreach (var peer in Ring.Members.Where(member => member.Id != _actors.Self.Id))
            (await ExchangeAsync(peer) ? exchanged : failed).Add(peer.Name);
        var after = (await ReportAsync()).Content;
        return new Repaired(new QuorumRepair(
            _actors.Self.Name,
            exchanged,
            failed,
            after.Exchanged - before.Exchanged,
            after.AntiEntropyBytes - before.AntiEntropyBytes));
    }

    /// <summary>
    /// Runs one anti-entropy exchange with a peer. It needs no timeout, because the protocol abandons an unanswered exchange.
    /// </summary>
    private async Task<bool> ExchangeAsync(Core.Consensus.Member peer)
    {
        var before = (await _actors.AskAsync<ReplicaStatus>(new BeginExchange(peer.Id))).Statistics!.Exchanges;
        using var timer = new PeriodicTimer(LookInterval);
        while (true)
        {
            var statistics = (await _actors.StatusAsync()).Statistics!;
            if (statistics.Exchanges > before || !statistics.IsExchanging)
                return statistics.Exchanges > before;
            await timer.WaitForNextTickAsync();
        }
    }

    private sealed record Abandoned(long Id) : INoSerializationVerificationNeeded;
}
