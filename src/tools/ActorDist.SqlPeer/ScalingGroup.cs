using Akka.Actor;
using Akka.Persistence;

namespace ActorDist.SqlPeer;

/// <summary>
/// A group's size, and the IDs of the requests that it has applied. <c>Persist</c> would allow one write per group at a time, so it uses
/// <c>PersistAsync</c>, which batches. The state is then ahead of the journal, and every reply waits for the writes before it.
/// </summary>
internal sealed class ScalingGroup : ReceivePersistentActor
{
    private const int MaxServers = 1000;

    private readonly HashSet<string> _applied = new(StringComparer.Ordinal);
    private int _size;

    public ScalingGroup(string name)
    {
        PersistenceId = name;
        Recover<Scaled>(Apply);
        Command<Scale>(OnScale);
        Command<GetSize>(_ => ReplyWhenStored());
    }

    public override string PersistenceId { get; }

    /// <summary>The state includes the rejected event, so the entity must recover before it answers again.</summary>
    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        base.OnPersistRejected(cause, @event, sequenceNr);
        Context.Stop(Self);
    }

    private void OnScale(Scale scale)
    {
        if (_applied.Contains(scale.RequestId))
        {
            ReplyWhenStored();
            return;
        }

        var scaled = new Scaled(scale.RequestId, scale.Change);
        Apply(scaled);
        var size = new GroupSize(_size);
        PersistAsync(scaled, _ => Sender.Tell(size));
    }

    private void Apply(Scaled scaled)
    {
        _applied.Add(scaled.RequestId);
        _size = (int)Math.Clamp((long)_size + scaled.Change, 0, MaxServers);
    }

    private void ReplyWhenStored() => DeferAsync(new GroupSize(_size), size => Sender.Tell(size));
}

internal interface IGroupCommand
{
    string Group { get; }
}

internal sealed record Scale(string Group, string RequestId, int Change) : IGroupCommand;

internal sealed record GetSize(string Group) : IGroupCommand;

internal sealed record GroupSize(int Servers);

internal sealed record Scaled(string RequestId, int Change);
