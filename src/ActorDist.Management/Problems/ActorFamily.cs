namespace ActorDist.Management.Problems;

/// <summary>Actors that share a line in the list: the entities of a region, or the children of another actor.</summary>
internal static class ActorFamily
{
    public static string Of(string actor)
    {
        var names = actor.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return names switch
        {
            ["system", var guardian, var region, _, ..] => $"{guardian}/{region}",
            [_, _, _, ..] => actor[..(actor.LastIndexOf('/') + 1)],
            _ => actor,
        };
    }

    /// <summary>An actor with a generated name was not meant to last, so a late reply to it is normal.</summary>
    public static bool HasGeneratedName(string actor) => actor.Contains("/$", StringComparison.Ordinal);

    /// <summary>The end of a line that stands for this many actors.</summary>
    public static string Others(int count) => count == 1 ? "" : $" Siblings with this problem: at least {count - 1}.";
}
