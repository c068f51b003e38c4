using System.Net;
using ActorDist.Client;

namespace ActorDist.Harness.Clients;

/// <summary>What a node answered about a recipe.</summary>
/// <param name="Code">The status code.</param>
/// <param name="Outcome">The recipe's status in a word, or failed or unknown.</param>
/// <param name="Token">The fencing token granted; 0 for none.</param>
/// <param name="Value">The item.</param>
/// <param name="Error">Why it was not done.</param>
internal sealed record RecipeHttpReply(HttpStatusCode Code, string Outcome, long Token, string? Value, string? Error)
{
    /// <summary>The recipe's version at the time of the reply.</summary>
    public long Version { get; init; }

    /// <summary>Whether it was done or granted.</summary>
    public bool IsOk => Code == HttpStatusCode.OK;

    public static RecipeHttpReply Of(Reply reply) => new(
        (HttpStatusCode)reply.Status, reply.Text("outcome") ?? "", (long?)reply.Json["token"] ?? 0,
        reply.Text("value"), reply.Text("error"))
    {
        Version = (long?)reply.Json["version"] ?? 0,
    };
}
