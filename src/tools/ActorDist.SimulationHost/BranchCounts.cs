using System.Text.Json;
using ActorDist.Core;

namespace ActorDist.SimulationHost;

/// <summary>How often a run has reached each rare branch.</summary>
internal sealed class BranchCounts
{
    private readonly Dictionary<RareBranch, int> _counts = Enum.GetValues<RareBranch>().ToDictionary(branch => branch, _ => 0);

    public IReadOnlyDictionary<string, int> ByName =>
        _counts.ToDictionary(each => NameOf(each.Key), each => each.Value, StringComparer.Ordinal);

    public void Add(RareBranch branch) => _counts[branch]++;

    /// <summary>The reason for an unknown verdict if the run has missed a required branch, or null.</summary>
    public string? FindMissed(IEnumerable<RareBranch> required)
    {
        var missed = string.Join(", ", required.Where(branch => _counts[branch] == 0).Select(NameOf));
        if (missed.Length == 0)
            return null;

        return $"reaches: the run never reached {missed}, so it proves nothing about that code. Change the plan's seed or its times.";
    }

    private static string NameOf(RareBranch branch) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{branch}");
}
