using ActorDist.Cluster.Storage;
using ActorDist.Core.StateMachines.Acknowledgements;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Saves the key clock. Clients number their calls by it, so if it went back after a restart of all nodes, their open calls would be
/// rejected as too far ahead. An idle node with a steady clock writes nothing.
/// </summary>
internal sealed class KeyClockKeeper : ReceiveActor, IWithTimers
{
    public const string Name = "key-clock";

    /// <summary>How far the saved clock may be off, in microseconds.</summary>
    private const long Tolerance = CallHistory.MaxLead / 6;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly KnownClients _clients;
    private readonly INodeStorage _storage;
    private SavedKeyClock _saved;
    private long _reportsAtSave;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public KeyClockKeeper(KnownClients clients, INodeStorage storage)
    {
        _clients = clients;
        _storage = storage;
        _saved = SavedKeyClock.Load(storage) ?? default;
        Receive<Tick>(_ => SaveIfDue());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(KnownClients clients, INodeStorage storage) =>
        Akka.Actor.Props.Create(() => new KeyClockKeeper(clients, storage));

    /// <summary>Continues the key clock from the disk. Call it before the node serves requests.</summary>
    public static void Restore(KnownClients clients, INodeStorage storage)
    {
        if (SavedKeyClock.Load(storage) is { } saved)
            clients.AdvanceClockTo(saved.At(KnownClients.WallTime));
    }

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), Interval);

    private void SaveIfDue()
    {
        var now = new SavedKeyClock(_clients.Now, KnownClients.WallTime);
        var reports = _clients.Reports;
        var hasJumped = Math.Abs(now.Time - _saved.At(now.WallTime)) > Tolerance;

        // The wall clock may be set back while the node is down. Only the saved time is left then.
        var hasNewerCalls = reports != _reportsAtSave && now.Time - _saved.Time > Tolerance;
        if ((hasJumped || hasNewerCalls) && now.TrySave(_storage))
        {
            _saved = now;
            _reportsAtSave = reports;
        }
    }

    private sealed record Tick : INoSerializationVerificationNeeded;
}
