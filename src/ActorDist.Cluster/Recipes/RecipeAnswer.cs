using System.Text.Json.Nodes;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>Converts recipe results to the JSON that clients receive.</summary>
internal static class RecipeAnswer
{
    /// <summary>Returns the outcome or recipe status with its details. The session is null if the command used none.</summary>
    public static JsonObject Of(string kind, string name, RecipeOperation operation, RecipeResult result, string? session)
    {
        var json = new JsonObject { ["key"] = $"{kind}/{name}" };
        if (result.Outcome != OutcomeKind.Done)
        {
            json["outcome"] = result.Outcome.ToString().ToLowerInvariant();
            json["error"] = result.Error;
            return json;
        }

        json["outcome"] = RecipeWords.Of(result.Reply.Status);
        json["version"] = result.Version;
        if (session is { Length: > 0 })
            json["session"] = session;
        if (operation == RecipeOperation.Get && !result.Is(RecipeStatus.Waiting))
        {
            json["state"] = RecipeView.Of(kind, result.Reply.Data);
            return json;
        }

        if (result.Reply.Token != 0)
            json["token"] = result.Reply.Token;
        json["number"] = result.Reply.Number;
        if (!result.IsOk)
            json["error"] = RecipeWords.Of(result.Reply);
        if (operation == RecipeOperation.Take && result.Is(RecipeStatus.Full))
            json["error"] = "the queue has no space for another delivery; acknowledge a job first";
        if (operation == RecipeOperation.Take)
            RecipeView.Put(json, result.Reply.Data);
        return json;
    }
}
