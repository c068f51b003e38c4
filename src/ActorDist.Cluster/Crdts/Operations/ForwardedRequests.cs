using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Google.Protobuf;
using Kind = ActorDist.Cluster.Crdts.Operations.Schema.ForwardedRequest.Types.Kind;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>Serves the requests of another node, which forwards a client's request or reads at a level.</summary>
internal sealed class ForwardedRequests : ReceiveActor
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "crdt-forwarded";

    private readonly ActorSystem _system = Context.System;
    private readonly CrdtCatalogue _catalogue;
    private readonly OperationClient _local;
    private readonly PartDigests _digests;

    public ForwardedRequests(CrdtCatalogue catalogue, CrdtSettings settings)
    {
        _catalogue = catalogue;
        _local = new OperationClient(_system, settings);
        _digests = new PartDigests(_system, settings.Timeout);
        Receive<Request>(request => _ = ServeAsync(request.Body).PipeTo(Sender, failure: Reply.Of));
    }

    public static Props Props(CrdtCatalogue catalogue, CrdtSettings settings) =>
        Akka.Actor.Props.Create(() => new ForwardedRequests(catalogue, settings));

    /// <summary>Sends a request to this actor on another node. Returns null if that node is silent.</summary>
    public static async Task<Reply?> AskAsync(
        ActorSystem system, Address node, Schema.ForwardedRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        try
        {
            var server = system.ActorSelection(new RootActorPath(node) / "user" / Name);
            return await server.Ask<Reply>(new Request(request), timeout, cancellation);
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }

    private async Task<Reply> ServeAsync(Schema.ForwardedRequest request)
    {
        if (request is { Kind: Kind.List, IncludesStateBased: true })
            return Reply.Of([.. _catalogue.StoredTypesOf(request.Name).Select(type => (JsonNode)new JsonArray(type.Name, request.Name))]);
        if (request.Kind == Kind.List)
        {
            return Reply.Of([.. _catalogue.Operations
                .Where(each => request.Name.Length == 0 || string.Equals(each.Name, request.Name, StringComparison.Ordinal))
                .Select(each => (JsonNode)new JsonArray(each.Type.Name, each.Name))]);
        }

        var (name, level) = (new CrdtName(CrdtTypes.Named(request.Type), request.Name), (CrdtLevel)request.Level);
        if (request.Kind == Kind.Digests)
        {
            var digests = await _digests.ReadAsync((ReplicatedDataType)name.Type, name.Name, CancellationToken.None);
            return new Reply(new Schema.ForwardedReply { Outcome = (int)OutcomeKind.Done, Digests = { digests } });
        }

        if (request.Kind == Kind.Show)
        {
            var shown = await _local.ShowAsync(name, CancellationToken.None);
            var reply = Reply.Of([shown.Value.DeepClone(), shown.Raw]);
            reply.Body.Delivered = OperationCodec.Encode(shown.Delivered);
            return reply;
        }

        if (_system.NodeStorage().Shortage is { } shortage)
            return Reply.Of(new CrdtOutcome(OutcomeKind.Failed, shortage));
        return Reply.Of(await (request.Kind switch
        {
            Kind.Create => _local.CreateAsync(name, CancellationToken.None),
            Kind.Delete => _local.DeleteAsync(name, level, CancellationToken.None),
            _ => _local.ChangeAsync(
                name, JsonSerializer.Deserialize<CrdtChange>(request.ChangeJson)! with { IsRestored = request.IsRestored }, level,
                CancellationToken.None),
        }));
    }

    internal sealed record Request(Schema.ForwardedRequest Body);

    internal sealed record Reply(Schema.ForwardedReply Body)
    {
        /// <summary>The sender, which the receiving node fills in.</summary>
        public Address? Replica { get; init; }

        public VectorClock? Delivered => Body.Delivered is { } clock ? OperationCodec.Decode(clock) : null;

        /// <exception cref="CrdtRefusedException">The replica rejected the request.</exception>
        public CrdtOutcome ToOutcome() => Body.HasRefusal
            ? throw new CrdtRefusedException((CrdtRefusal)Body.Refusal, Body.Error)
            : new CrdtOutcome((OutcomeKind)Body.Outcome, Body.HasError ? Body.Error : null);

        /// <exception cref="CrdtUnansweredException">The read failed.</exception>
        public JsonArray ToJson()
        {
            if (ToOutcome().Error is { } error)
                throw new CrdtUnansweredException(error);
            using var json = new BrotliStream(new MemoryStream(Body.Json.ToByteArray()), CompressionMode.Decompress);
            return JsonNode.Parse(json)!.AsArray();
        }

        public CrdtName[] ToNames() => [.. ToJson().Select(pair => new CrdtName(CrdtTypes.Named((string)pair![0]!), (string)pair[1]!))];

        public static Reply Of(CrdtOutcome outcome) => new(outcome.Error is null
            ? new Schema.ForwardedReply { Outcome = (int)outcome.Kind }
            : new Schema.ForwardedReply { Outcome = (int)outcome.Kind, Error = outcome.Error });

        public static Reply Of(Exception error) => error is CrdtRefusedException refused
            ? new(new Schema.ForwardedReply { Refusal = (int)refused.Reason, Error = refused.Message })
            : Of(new CrdtOutcome(OutcomeKind.Unknown, error.Message));

        public static Reply Of(JsonArray value)
        {
            using var bytes = new MemoryStream();
            using (var json = new BrotliStream(bytes, CompressionLevel.Optimal))
                JsonSerializer.Serialize(json, value);
            return new(new Schema.ForwardedReply { Outcome = (int)OutcomeKind.Done, Json = ByteString.CopyFrom(bytes.ToArray()) });
        }
    }
}
