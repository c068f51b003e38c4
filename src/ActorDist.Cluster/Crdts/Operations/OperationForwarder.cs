using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Util;
using static ActorDist.Cluster.Crdts.Operations.ForwardedRequests;
using static ActorDist.Cluster.Crdts.Operations.OperationProtocol;
using Kind = ActorDist.Cluster.Crdts.Operations.Schema.ForwardedRequest.Types.Kind;
using VectorClock = ActorDist.Core.Clocks.VectorClock;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>
/// Serves operation-based CRDTs on a node outside the replica set, which stores none. It keeps using one replica while that is reachable,
/// so that a client reads its own writes.
/// </summary>
internal sealed class OperationForwarder(ActorSystem system, CrdtSettings settings) : IOperationCrdts
{
    private static readonly TimeSpan NetworkGrace = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(200);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly ReplicaMembership _replicas = ReplicaMembership.Get(system);

    /// <summary>Whether this node is outside the replica set.</summary>
    public bool IsNeeded => _replicas.Current is { Replicas.Epoch: > 0 } replicas
        && replicas.Members.Any() && !replicas.Members.Contains(_cluster.SelfUniqueAddress);

    /// <summary>The CRDTs with a name, or all if it is empty. Returns null if no replica answers within a second.</summary>
    public async Task<CrdtName[]?> ListAsync(string name, CancellationToken cancellation) =>
        await SendAsync(new Schema.ForwardedRequest { Name = name }, NetworkGrace, cancellation) is { Body.HasError: false } reply
            ? reply.ToNames()
            : null;

    public async Task<CrdtOutcome> CreateAsync(CrdtName name, CancellationToken cancellation) =>
        (await SendAsync(Kind.Create, name, CrdtLevel.Local, change: null, cancellation)).ToOutcome();

    public async Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation) =>
        (await SendAsync(Kind.Change, name, level, change, cancellation)).ToOutcome();

    public async Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) =>
        (await SendAsync(Kind.Delete, name, level, change: null, cancellation)).ToOutcome();

    public async Task<Shown> ShowAsync(CrdtName name, CancellationToken cancellation)
    {
        var reply = await SendAsync(Kind.Show, name, CrdtLevel.Local, change: null, cancellation);
        var shown = reply.ToJson();
        return new Shown(shown[0]!.DeepClone(), shown[1]!.DeepClone().AsObject(), reply.Delivered!.Value) { Replica = reply.Replica };
    }

    /// <summary>Polls, so that a watch survives the loss of its replica and leaves nothing behind there.</summary>
    public async IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, [EnumeratorCancellation] CancellationToken cancellation)
    {
        Shown? last = null;
        string? warning = null;
        while (await PollAsync(name, last?.Delivered ?? VectorClock.Empty, cancellation) is { } shown)
        {
            warning ??= WhyOlder(name, last, shown);
            if (!JsonNode.DeepEquals(last?.Value, shown.Value))
            {
                yield return new CrdtView(name, shown.Value, []) { Warning = warning };
                warning = null;
            }

            last = shown;
            await Task.Delay(WatchInterval, cancellation);
        }
    }

    /// <summary>Says why a state may be older than the last one, or returns null. One replica never goes back.</summary>
    private static string? WhyOlder(CrdtName name, Shown? last, Shown shown)
    {
        if (last is null || last.Replica == shown.Replica)
            return null;
        return OperationCatchUp.WhyBehind(name, shown, last.Delivered);
    }

    /// <summary>
    /// Returns the next state of a watch, or null if the CRDT was deleted. A replica that takes over may lack operations that its
    /// predecessor has shown, so the watch waits for them until the timeout.
    /// </summary>
    /// <exception cref="CrdtUnansweredException">No replica answers.</exception>
    private async Task<Shown?> PollAsync(CrdtName name, VectorClock seen, CancellationToken cancellation)
    {
        try
        {
            return await OperationCatchUp.ShowAfterAsync(name, this, seen, settings.Timeout, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.Conflict)
        {
            return null;
        }
    }

    private Task<Reply> SendAsync(Kind kind, CrdtName name, CrdtLevel level, CrdtChange? change, CancellationToken cancellation) => SendAsync(
        new Schema.ForwardedRequest
        {
            Kind = kind,
            Type = name.Type.Name,
            Name = name.Name,
            Level = (int)level,
            ChangeJson = JsonSerializer.Serialize(change),
            IsRestored = change?.IsRestored ?? false,
        },
        settings.Timeout + NetworkGrace,
        cancellation);

    private async Task<Reply> SendAsync(Schema.ForwardedRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        var reply = Reply.Of(new CrdtOutcome(OutcomeKind.Failed, "this node reaches no replica, which operation-based CRDTs require"));
        foreach (var replica in _replicas.Current!.Members.Select(member => member.Address)
            .OrderBy(address => MurmurHash.StringHash($"{_cluster.SelfAddress}|{address}")).Where(_cluster.FailureDetector.IsAvailable))
        {
            try
            {
                var answer = await system.ActorSelection($"{replica}/user/{Name}").Ask<Reply>(new Request(request), timeout, cancellation);
                reply = answer with { Replica = replica };
                if (reply.Body.Error is not NotAReplica)
                    break;
            }
            catch (AskTimeoutException)
            {
                reply = Reply.Of(new CrdtOutcome(OutcomeKind.Unknown, $"the replica at {replica.Host}:{replica.Port} did not answer in time"));

                // An update may have been applied, so it must not go to a second replica.
                if (request.Kind != Kind.Show)
                    break;
            }
        }

        return reply;
    }
}
