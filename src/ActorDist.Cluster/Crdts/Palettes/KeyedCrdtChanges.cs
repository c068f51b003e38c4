using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Crdts.Palettes;

/// <summary>Runs a CRDT update of pbm at most once per idempotency key.</summary>
/// <param name="crdts">The store.</param>
/// <param name="effects">Stores the keys.</param>
/// <param name="admit">Waits until a running backup has saved the object with this name. It returns null after a timeout.</param>
internal sealed class KeyedCrdtChanges(ICrdts crdts, NamedEffects effects, Func<string, Task<IDisposable?>> admit)
{
    private const string Reason = "reason";
    private const string Error = "error";

    /// <summary>A backup recognizes the record of a CRDT update by its JSON answer.</summary>
    private static readonly byte[] DoneAnswer = "{}"u8.ToArray();

    /// <summary>Whether a repeat of this operation would apply it again.</summary>
    public static bool NeedsKey(string act) => act is "inc" or "dec" or "transfer" or "edit";

    /// <summary>Defines <c>--id</c>. It has no short form, because <c>-i</c> is the index of an edit.</summary>
    public static void Id(ArgumentDefinitionBuilder argument) => argument.WithName("id")
        .WithDescription("an idempotency key, which requires a majority: the update applies at most once")
        .WithSwitch("--id").IsGeneratedKey();

    /// <exception cref="CrdtRefusedException">The update is invalid, or the key was used for another one.</exception>
    public async Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, string key)
    {
        using var admitted = await admit($"{CrdtName.Prefix}{name.Name}");
        if (admitted is null)
            return new CrdtOutcome(GeneratedKey.OutcomeWithoutLookup(key), "a running backup has not saved this CRDT yet");

        object?[] request =
            [name.Type.Name, $"{level}", change.Act, change.By, change.Path, change.To, change.Index, change.Delete, change.Insert];
        var claim = await effects.ClaimAsync($"pbm crdt/{name.Name}", key, JsonSerializer.SerializeToUtf8Bytes(request));
        if (claim.Standing == ClaimStanding.Mine)
            return await ApplyAsync(name, change, level, claim);

        await effects.WithdrawAsync(claim);
        return claim.Standing switch
        {
            ClaimStanding.Answered => Replay(claim.Answer),
            ClaimStanding.Reused => throw new CrdtRefusedException(
                CrdtRefusal.Conflict, $"the idempotency key '{key}' was used for another update, so nothing was done; use a new one"),
            ClaimStanding.Begun => new CrdtOutcome(
                OutcomeKind.Unknown,
                "an update with this key is still running or was interrupted. It may have been done and will not run again. "
                + "If this answer persists, read the value with -r all once every node is back"),
            _ => new CrdtOutcome(claim.RefusedAs, $"{claim.Reason}. To make a new update on this node alone, pass -w local"),
        };
    }

    private static byte[] Encode(CrdtRefusedException refused)
    {
        var answer = Of(refused.Message);
        return answer.Length <= NamedEffects.MaxAnswer ? answer : Of("the update with this key was rejected");

        byte[] Of(string error) => JsonSerializer.SerializeToUtf8Bytes(new JsonObject { [Reason] = $"{refused.Reason}", [Error] = error });
    }

    /// <exception cref="CrdtRefusedException">The stored answer is a rejection.</exception>
    private static CrdtOutcome Replay(ReadOnlyMemory<byte> stored)
    {
        var answer = JsonNode.Parse(stored.Span)!;
        if ((string?)answer[Reason] is { } reason)
            throw new CrdtRefusedException(Enum.Parse<CrdtRefusal>(reason), (string)answer[Error]!);

        return CrdtOutcome.Done with { IsReplay = true };
    }

    private async Task<CrdtOutcome> ApplyAsync(CrdtName name, CrdtChange change, CrdtLevel level, EffectClaim claim)
    {
        CrdtOutcome outcome;
        try
        {
            outcome = await crdts.ChangeAsync(name, change, level, CancellationToken.None);
        }
        catch (CrdtRefusedException refused)
        {
            // Otherwise a late copy would apply once the cause is gone.
            await effects.EndAsync(claim, Encode(refused));
            throw;
        }

        if (outcome.Kind == OutcomeKind.Done)
            await effects.EndAsync(claim, DoneAnswer);
        else if (outcome.Kind == OutcomeKind.Failed)
            await effects.WithdrawAsync(claim);
        return outcome;
    }
}
