using System.Text;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Cluster.Names;

/// <summary>Lists the names of registers and recipes, excluding deleted ones.</summary>
internal sealed class KeyNames(IConsensus consensus, IRecipes recipes)
{
    private const int Page = 100;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The kinds that are visible to users.</summary>
    public static IReadOnlyList<string> Kinds { get; } = [RegisterStateMachine.KindName, .. RecipeMachines.All.Select(machine => machine.Kind)];

    /// <summary>Lists up to the given number of names with a prefix, in order.</summary>
    /// <exception cref="FormatException">The prefix is invalid.</exception>
    /// <exception cref="QuorumUnavailableException">No majority answered.</exception>
    public Task<IReadOnlyList<string>> ListAsync(string kind, string begins, int limit) => ListAsync(kind, begins, after: "", limit);

    /// <summary>Continues a list after a name. Fewer names than the limit means that there are no more.</summary>
    internal async Task<IReadOnlyList<string>> ListAsync(string kind, string begins, string after, int limit)
    {
        var names = new List<string>();
        if (begins.Length > 0 && (after.Length == 0 || new RegisterKey(kind, after) < new RegisterKey(kind, begins)))
            after = Before(kind, begins);
        while (names.Count < limit)
        {
            var keys = await consensus.ListAsync(kind, after, Page);
            var found = keys.Select(key => key.Text[(kind.Length + 1)..]).ToArray();
            names.AddRange(await ThoseThereAsync(kind, found.Where(name => name.StartsWith(begins, StringComparison.Ordinal))));
            if (found.Length == 0 || (!found[^1].StartsWith(begins, StringComparison.Ordinal) && keys[^1] > new RegisterKey(kind, begins)))
                break;
            after = found[^1];
        }

        return [.. names.Take(limit)];
    }

    /// <summary>Returns a cursor that sorts just before the prefix, because listing starts after its cursor.</summary>
    private static string Before(string kind, string begins)
    {
        Rune.DecodeLastFromUtf16(new RegisterKey(kind, begins).Text, out var last, out var length);
        var stem = begins[..^length];
        var closer = Rune.TryCreate(last.Value - 1, out var previous) ? $"{stem}{previous}\U0010FFFF" : stem;
        return RegisterKey.TryParse($"{kind}/{closer}", out _, out _) ? closer : stem;
    }

    private async Task<IEnumerable<string>> ThoseThereAsync(string kind, IEnumerable<string> names)
    {
        if (!Kinds.Contains(kind, StringComparer.Ordinal))
            return names;
        var looked = await Task.WhenAll(names.Select(async name => (Name: name, Change: await recipes.WatchAsync(kind, name, -1, Patience, default))));
        if (Array.Find(looked, each => each.Change is null).Name is { } unread)
            throw new QuorumUnavailableException($"{kind}/{unread} could not be read in time, so the list may be wrong. Try again.");
        return looked.Where(one => one.Change is not { Exists: false }).Select(one => one.Name);
    }
}
