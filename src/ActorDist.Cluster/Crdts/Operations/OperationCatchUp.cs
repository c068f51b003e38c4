using System.Diagnostics;
using ActorDist.Cluster.Crdts.Types;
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
        if (required.Count == 0)
            return;
        var shown = await ShowAfterAsync(name, source, required, settings.Timeout, cancellation);
        if (WhyBehind(name, shown, required) is { } cause)
            throw new CrdtUnansweredException(cause);
    }

    /// <summary>Waits until <paramref name="source"/> shows every operation of one replica. Returns false if that fails.</summary>
    public async Task<bool> TryFollowAsync(CrdtName name, UniqueAddress replica, IOperationCrdts source, CancellationToken cancellation)
    {
        if (await AskAsync(replica, name, cancellation) is not { Delivered: { } required })
            return false;
        try
        {
            var shown = await ShowAfterAsync(name, source, required, settings.Timeout, cancellation);
            return WhyBehind(name, shown, required) is null;
        }
        catch (Exception failure) when (failure is CrdtRefusedException or CrdtUnansweredException)
        {
            // The caller's next step, the majority read, reports a deletion or a node that cannot read.
            return false;
        }
    }

    /// <summary>Reads a CRDT once it includes the required operations, or when waiting cannot help any longer.</summary>
    /// <exception cref="CrdtRefusedException">The CRDT was deleted.</exception>
    /// <exception cref="CrdtUnansweredException">The CRDT cannot be read.</exception>
    public static async Task<Shown> ShowAfterAsync(
        CrdtName name, IOperationCrdts source, VectorClock required, TimeSpan timeout, CancellationToken cancellation)
    {
        // The first read does not count, because a forwarded one can spend the whole timeout on a silent replica before it tries the next.
        var shown = await ShowOrEmptyAsync(name, source, cancellation);
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            var isStillBehind = shown.Delivered is { } delivered && !delivered.Descends(required);
            if (!isStillBehind || Stopwatch.GetElapsedTime(start) >= timeout)
                return shown;
            await Task.Delay(PollInterval, cancellation);
            shown = await ShowOrEmptyAsync(name, source, cancellation);
        }
    }

    /// <summary>Says why a state may lack some of the required operations. Returns null if it has them all.</summary>
    public static string? WhyBehind(CrdtName name, Shown shown, VectorClock required) => shown.Delivered switch
    {
        _ when required.Count == 0 => null,
        null => TooOld(name),
        { } delivered when delivered.Descends(required) => null,
        _ => $"the latest operations of {name} did not reach this node in time",
    };

    public static string TooOld(CrdtName name) => $"a replica of an older version cannot say which operations of {name} it has";

    private static async Task<Shown> ShowOrEmptyAsync(CrdtName name, IOperationCrdts source, CancellationToken cancellation)
    {
        try
        {
            return await source.ShowAsync(name, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            return new Shown(((OperationType)name.Type).EmptyValue(), [], VectorClock.Empty);
        }
    }

    private async Task<VectorClock> DeliveredByMajorityAsync(CrdtName name, CancellationToken cancellation)
    {
        if (_replicas.Current is not { } quorum || !_replicas.AllSpeak(NodeDescription.WireOfAddedFields))
            throw new CrdtUnansweredException($"this node cannot ask the replicas about {name} yet");

        HashSet<UniqueAddress> answered = [];
        var delivered = VectorClock.Empty;
        var hasOlderReplica = false;
        var questions = quorum.Members.Select(replica => AskAsync(replica, name, cancellation));
        await foreach (var question in Task.WhenEach(questions).WithCancellation(cancellation))
        {
            if (await question is not { } answer)
                continue;
            if (answer.IsDeleted)
                throw CrdtRefusedException.Deleted(name);
            if (answer.Delivered is not { } operations)
            {
                hasOlderReplica = true;
                continue;
            }

            answered.Add(answer.Replica);
            delivered = delivered.Merge(operations);
            if (quorum.IsMajority(answered))
                return delivered;
        }

        throw new CrdtUnansweredException(hasOlderReplica ? TooOld(name) : $"{name} was not read from a majority in time");
    }

    /// <summary>Returns null if the replica is silent or cannot serve the CRDT.</summary>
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
        return reply.Body.HasError ? null : new Answer(replica, reply.Delivered, IsDeleted: false);
    }

    /// <summary>A replica of an older version does not send its clock.</summary>
    private sealed record Answer(UniqueAddress Replica, VectorClock? Delivered, bool IsDeleted);
}
