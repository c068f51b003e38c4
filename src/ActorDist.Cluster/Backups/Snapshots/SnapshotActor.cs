using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using static ActorDist.Cluster.Backups.Snapshots.SnapshotRequest.Types;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>A replica's side of <see cref="RegisterSnapshots"/>. It closes the view of a coordinator that stops reading.</summary>
internal sealed class SnapshotActor : ReceiveActor, IWithTimers
{
    public const string Name = "register-snapshots";

    /// <summary>Each open view takes a thread and keeps old table files on the disk.</summary>
    public const int MaxViews = 8;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan StepTimeout = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (DiskView View, long? HeldAt)> _views = new(StringComparer.Ordinal);
    private readonly ReplicaEngine _engine;
    private readonly INodeStorage _storage;

    public SnapshotActor(ReplicaEngine engine, INodeStorage storage)
    {
        (_engine, _storage) = (engine, storage);
        ReceiveAsync<SnapshotRequest>(HandleAsync);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(ReplicaEngine engine, INodeStorage storage) =>
        Akka.Actor.Props.Create(() => new SnapshotActor(engine, storage));

    protected override void PostStop()
    {
        foreach (var (view, _) in _views.Values)
            view.Dispose();
    }

    private static SnapshotReply Failed(string error) => new() { Error = error };

    private async Task HandleAsync(SnapshotRequest request)
    {
        using var timeout = new CancellationTokenSource(StepTimeout);
        SnapshotReply reply;
        try
        {
            reply = request.Step == Step.Hold ? await HoldAsync(request, timeout.Token) : await ContinueAsync(request, timeout.Token);
        }
        catch (OperationCanceledException)
        {
            reply = Failed("its disk does not respond, or the node is stopping");
        }

        if (_views.ContainsKey(request.Id))
            Timers.StartSingleTimer(request.Id, new SnapshotRequest { Id = request.Id, Step = Step.Close }, IdleTimeout);
        if (request.Step != Step.Close)
            Sender.Tell(reply);
    }

    private async Task<SnapshotReply> HoldAsync(SnapshotRequest request, CancellationToken cancellation)
    {
        if (_engine.WaitingFor is { } reason)
            return Failed(reason);
        if (_views.Count >= MaxViews || _views.ContainsKey(request.Id))
            return Failed($"it is already serving {_views.Count} backups");
        var commit = await SyncBarrier.SetAsync(_engine, isHeld: true, cancellation);
        var view = new DiskView(_storage);
        _views[request.Id] = (view, commit);
        await view.Opened.WaitAsync(cancellation);
        return string.Equals(_engine.Cluster, request.Cluster, StringComparison.Ordinal)
            && DiskView.MetaOf(_storage).Configuration.Epoch == request.Epoch
            ? new SnapshotReply()
            : Failed("it knows a different replica set");
    }

    private async Task<SnapshotReply> ContinueAsync(SnapshotRequest request, CancellationToken cancellation)
    {
        if (!_views.TryGetValue(request.Id, out var open))
            return Failed("it restarted, or closed the snapshot because it was not read");
        if (request.Step == Step.Read)
            return await open.View.ReadAsync(request.Page, cancellation);
        _views[request.Id] = (open.View, null);
        if (request.Step == Step.Close)
        {
            _views.Remove(request.Id);
            Timers.Cancel(request.Id);
            open.View.Dispose();
        }

        return open.HeldAt is { } commit && await SyncBarrier.SetAsync(_engine, isHeld: false, cancellation) == commit
            ? new SnapshotReply()
            : Failed($"its write barrier ({ReplicaEngine.MaxHoldMs} ms) ended before a majority had answered");
    }
}
