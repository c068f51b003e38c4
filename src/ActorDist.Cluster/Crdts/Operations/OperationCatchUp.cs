using System.Diagnostics;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using static ActorDist.Cluster.Crdts.Operations.ForwardedRequests;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;
using VectorClock = ActorDist.Core.Clocks.VectorClock;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// Takes the place of a majority read for operation-based CRDTs, whose states cannot be merged. It asks a majority which operations they
/// have delivered, and waits until the broadcast has brought those.
/// </summary>
internal sealed class OperationCatchUp(ActorSystem system, CrdtSettings settings)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly ReplicaMembership _replicas = ReplicaMembership.Get(system);

    /// <summary>Waits until <paramref name="source"/> shows every operation that a majority has delivered.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">Too few replicas answered, or the operations did not arrive in time.</exception>
    public async Task WaitAsync(CrdtName name, IOperationCrdts source, CancellationToken cancellation)
    {
        var required = await DeliveredByMajorityAsync(name, cancellation);
        if (required.Count > 0)
            await ShowAfterAsync(name, source, required, settings.Timeout, cancellation);
    }

    /// <summary>Reads a CRDT once it includes the required operations.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">The operations did not arrive in time, or an older replica does not list them.</exception>
    public static async Task<Shown> ShowAfterAsync(
        CrdtName name, IOperationCrdts source, VectorClock required, TimeSpan timeout, CancellationToken cancellation)
    {
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            var shown = await ShowOrNullAsync(name, source, cancellation);
            if (shown?.Delivered?.Descends(required) == true)
                return shown;
            if (Stopwatch.GetElapsedTime(start) >= timeout)
                throw new CrdtUnansweredException($"the latest operations of {name} did not reach this node in time");
            await Task.Delay(PollInterval, cancellation);
        }
    }

    private static async Task<Shown?> ShowOrNullAsync(CrdtName name, IOperationCrdts source, CancellationToken cancellation)
    {
        try
        {
            return await source.ShowAsync(name, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            return null;
        }
    }

    private async Task<VectorClock> DeliveredByMajorityAsync(CrdtName name, CancellationToken cancellation)
    {
        if (_replicas.Current is not { } quorum || !_replicas.AllSpeak(NodeDescription.WireOfAddedFields))
            throw new CrdtUnansweredException($"this node cannot ask the replicas about {name} yet");

        HashSet<UniqueAddress> answered = [];
        var delivered = VectorClock.Empty;
        var questions = quorum.Members.Select(replica => AskAsync(replica, name, cancellation));
        await foreach (var question in Task.WhenEach(questions).WithCancellation(cancellation))
        {
            if (await question is not { } answer)
                continue;
            if (answer.IsDeleted)
                throw CrdtRefusedException.Deleted(name);
            answered.Add(answer.Replica);
            delivered = delivered.Merge(answer.Delivered);
            if (quorum.IsMajority(answered))
                return delivered;
        }

        throw new CrdtUnansweredException($"{name} was not read from a majority in time");
    }

    /// <summary>Returns null if the replica is silent, cannot serve the CRDT or is too old to send its clock.</summary>
    private async Task<Answer?> AskAsync(UniqueAddress replica, CrdtName name, CancellationToken cancellation)
    {
        var show = new Schema.ForwardedRequest { Kind = Schema.ForwardedRequest.Types.Kind.Show, Type = name.Type.Name, Name = name.Name };
        Reply reply;
        try
        {
            var server = system.ActorSelection(new RootActorPath(replica.Address) / "user" / Name);
            reply = await server.Ask<Reply>(new Request(show), settings.Timeout, cancellation);
        }
        catch (AskTimeoutException)
        {
            return null;
        }

        if (reply.Body.HasRefusal)
            return new Answer(replica, VectorClock.Empty, IsDeleted: (CrdtRefusal)reply.Body.Refusal == CrdtRefusal.Conflict);
        return reply.Delivered is { } delivered ? new Answer(replica, delivered, IsDeleted: false) : null;
    }

    private sealed record Answer(UniqueAddress Replica, VectorClock Delivered, bool IsDeleted);
}
