using ActorDist.Cluster.Membership;
using Akka.Actor;
using static ActorDist.Cluster.Backups.Snapshots.KeyedWriteRequest.Types;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>Connects <see cref="KeyedWrites"/> with the other nodes, and drops a backup whose coordinator stops renewing it.</summary>
internal sealed class KeyedWriteActor : ReceiveActor, IWithTimers
{
    public const string Name = "keyed-writes";

    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(6);

    private readonly KeyedWrites _writes;
    private readonly NodeDirectory _directory;

    public KeyedWriteActor(KeyedWrites writes, NodeDirectory directory)
    {
        _writes = writes;
        _directory = directory;
        Receive<KeyedWriteRequest>(Handle);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>A node that has not joined may serve keyed writes through this one, unknown to the backup's coordinator.</summary>
    private bool ServesUnjoinedNode =>
        _directory.Contacts.Any(contact => contact is { IsVoting: true, Members.Count: 0 } && !HasJoined(contact.Node));

    public static Props Props(KeyedWrites writes, NodeDirectory directory) =>
        Akka.Actor.Props.Create(() => new KeyedWriteActor(writes, directory));

    /// <summary>A node greets only until it is Up. After a quick join, its last greeting still says that it has not joined.</summary>
    private static bool HasJoined(NodeDescription node) => Akka.Cluster.Cluster.Get(Context.System).State.Members
        .Any(member => member.UniqueAddress.Uid == node.Uid && member.Status == Akka.Cluster.MemberStatus.Up);

    private void Handle(KeyedWriteRequest request)
    {
        switch (request.Step)
        {
            case Step.Watch or Step.Renew when ServesUnjoinedNode:
                _writes.Close(request.Id);
                Sender.Tell(new SnapshotReply { Error = "a node serves without having joined" });
                break;
            case Step.Watch:
                ReplyAfter(_writes.WatchAsync(request.Id, Context.ActorSelection(Sender.Path.Root / "user" / Name)));
                Renew(request.Id);
                break;
            case Step.Renew when _writes.IsWatching(request.Id):
                Renew(request.Id);
                Sender.Tell(new SnapshotReply());
                break;
            case Step.Renew:
                Sender.Tell(new SnapshotReply { Error = "the node restarted, or the lease expired" });
                break;
            case Step.Save:
                ReplyAfter(_writes.Snapshots.TryGetValue(request.Id, out var snapshot) ? snapshot.SaveAsync(request.Key) : Task.CompletedTask);
                break;
            case Step.Close:
                _writes.Close(request.Id);
                Timers.Cancel(request.Id);
                break;
        }
    }

    private void Renew(string id) => Timers.StartSingleTimer(id, new KeyedWriteRequest { Id = id, Step = Step.Close }, Lease);

    private void ReplyAfter(Task work) => _ = work.PipeTo(Sender, Self, () => new SnapshotReply(), e => new SnapshotReply { Error = e.Message });
}
