using System.Text.Json;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>The text of recipe replies, shared by all client interfaces.</summary>
internal static class RecipeWords
{
    /// <summary>A status in one word: <c>ok</c>, <c>already-held</c>.</summary>
    public static string Of(RecipeStatus status) => JsonNamingPolicy.KebabCaseLower.ConvertName(status.ToString());

    /// <summary>Describes a reply in a short phrase.</summary>
    public static string Of(in RecipeReply reply) => reply.Status switch
    {
        RecipeStatus.Ok => "done",
        RecipeStatus.Waiting when reply.Number == 0 => "timed out and stopped waiting",
        RecipeStatus.Waiting => $"waiting, place {reply.Number}",
        RecipeStatus.AlreadyHeld => $"already held, with token {reply.Token}",
        RecipeStatus.Busy => $"held by another contender, {reply.Number} waiting",
        RecipeStatus.NotHeld => "not held by this session and name",
        RecipeStatus.NotFound => "not found",
        RecipeStatus.Empty => "empty",
        RecipeStatus.Mismatch => $"in use with other parameters (current value: {reply.Number})",
        RecipeStatus.Duplicate => "the name belongs to another session or partitioner",
        RecipeStatus.Full => $"full, the limit is {reply.Number}",
        RecipeStatus.Stale => $"stale token; the current one is {reply.Token}",
        RecipeStatus.Expired => "the session has ended",
        _ => $"the sum would leave the range of 64-bit integers; it stays {reply.Number}",
    };
}
