using System.Text.Json;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.Interactive;

/// <summary>Fetches resource names from the node for tab completion. A failure yields no suggestions.</summary>
internal static class KnownNames
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Returns the names of a kind that start with a prefix.</summary>
    public static IReadOnlyList<string> Ask(PbmConnection connection, string kind, string begins) => AskAsync(connection, kind, begins).GetAwaiter().GetResult();

    private static async Task<IReadOnlyList<string>> AskAsync(PbmConnection connection, string kind, string begins)
    {
        using var limit = new CancellationTokenSource(Patience);
        IReadOnlyList<string> names = [];
        try
        {
            await foreach (var answer in connection.RunAsync(["names", "list", "-k", kind, "-b", begins], limit.Token))
            {
                if (answer.Error != true && answer.Data is { } data && data.TryGetProperty("names", out var found) && found.ValueKind == JsonValueKind.Array)
                    names = [.. found.EnumerateArray().Select(name => name.GetString()!)];
            }
        }
        catch (Exception silent) when (silent is OperationCanceledException or CannotConnectException)
        {
            // A lost connection is reported by the next command.
        }

        return names;
    }
}
