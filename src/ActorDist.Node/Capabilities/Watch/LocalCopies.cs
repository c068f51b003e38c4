using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Palettes;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Node.Http;
using static ActorDist.Cluster.Quorum.Actors.QuorumMessages;
using static ActorDist.Node.Http.Bodies.WatchJson;

namespace ActorDist.Node.Capabilities.Watch;

/// <summary>Reads this node's own copy of a key. Unlike a client's read, it contacts no other node and so repairs nothing.</summary>
internal sealed class LocalCopies(
    ReplicaEngine registers, AcceptorStore acceptor, QuorumActors quorum, IQuorumReplicas placement, CrdtClient crdts)
{
    private const int MaxCharacters = 1000;

    private CopyBody Nothing => new(quorum.Self.Name, [], []);

    public Task<CopyBody> ReadAsync(string type, string key, CancellationToken cancellation) => type switch
    {
        "" => throw RefusedRequestException.BadRequest(
            "The type of the key is missing. Pass register, quorum or a CRDT type such as aw-set."),
        "register" => ReadRegisterAsync(key),
        "quorum" => ReadObjectAsync(key),
        _ => ReadCrdtAsync(new CrdtName(CrdtTypes.Named(type), CrdtName.Checked(key)), cancellation),
    };

    private static CopyValueBody ValueOf(ReadOnlySpan<byte> bytes, bool isDeleted = false, string? dot = null)
    {
        if (isDeleted)
            return new CopyValueBody(Text: null, Hash: "", dot);
        var text = ValueText.Of(bytes);
        var start = string.Concat(text.EnumerateRunes().Take(MaxCharacters));
        return new CopyValueBody(start.Length < text.Length ? $"{start}…" : text, Convert.ToHexStringLower(SHA256.HashData(bytes)), dot);
    }

    private static string TextOf(JsonNode? value) =>
        value is JsonArray set ? $"{{{string.Join(", ", set.Select(ElementText))}}}" : CrdtRows.Text(value);

    /// <summary>Without quotes, the one element "a, b" would look like two.</summary>
    private static string ElementText(JsonNode? element)
    {
        var text = CrdtRows.Text(element);
        var isAmbiguous = element is JsonValue && (text is "" || text.AsSpan().ContainsAny(',', '"'));
        return isAmbiguous ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : text;
    }

    private async Task<CopyBody> ReadRegisterAsync(string name)
    {
        if (!RegisterKey.TryParse($"{RegisterStateMachine.KindName}/{name}", out var key, out var error))
            throw RefusedRequestException.BadRequest(error);
        var record = await registers.CallAsync((_, _) => acceptor.Load(key, out _) ?? RegisterRecord.Empty);
        var state = RegisterState.Decode(record.State);
        if (state.Version == 0)
            return Nothing;
        return Nothing with
        {
            Values = [ValueOf(state.Content.Span, isDeleted: !state.Exists)],
            Version = state.Version,
            Ballot = record.Accepted.ToString(),
        };
    }

    private async Task<CopyBody> ReadObjectAsync(string name)
    {
        if (!QuorumKey.TryParse(name, out var key, out var error))
            throw RefusedRequestException.BadRequest(error);
        if (placement.WaitingFor is { } reason)
            throw new RefusedRequestException(StatusCodes.Status503ServiceUnavailable, reason);

        var ring = placement.Ring;
        var (own, _, hintTargets) = await quorum.AskAsync<Records>(new LoadRecord(HintFor: null, key));
        var held = own.Select(record => record.Value.Object).FirstOrDefault();
        var hintsFor = new List<string>();
        foreach (var target in hintTargets)
        {
            if ((await quorum.AskAsync<Records>(new LoadRecord(target, key))).Page is not [var hint])
                continue;
            held = VersionedObject.Merge(held, hint.Value.Object);
            hintsFor.Add(ring.NameOf(target));
        }

        var primaries = placement.PreferenceList(key).Where(place => place.IsPrimary).Select(place => place.Node);
        var copy = Nothing with { Primaries = [.. primaries], HintsFor = hintsFor };
        if (held is null)
            return copy;
        var clock = held.Context.Clock;
        var entries = ClockText.Of(clock, ring).Trim('{', '}').Split(", ", StringSplitOptions.RemoveEmptyEntries);
        return copy with { Values = [.. held.Siblings.Select(SiblingOf)], Clock = [.. entries.Order(StringComparer.Ordinal)] };

        CopyValueBody SiblingOf(Sibling sibling) =>
            ValueOf(sibling.Content.Value.Span, sibling.Content.IsDeleted, sibling.Dot is { } dot ? ClockText.Of(dot, clock, ring) : null);
    }

    private async Task<CopyBody> ReadCrdtAsync(CrdtName name, CancellationToken cancellation)
    {
        try
        {
            if (await crdts.GetLocalCopyAsync(name, cancellation) is not { } copy)
                return Nothing;
            var value = ValueOf(Encoding.UTF8.GetBytes(TextOf(copy.Value)));
            return Nothing with { Values = [value], Clock = [.. copy.Clock.Order(StringComparer.Ordinal)] };
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            return Nothing;
        }
    }
}
