using ActorDist.Cluster.Faults.Links;

namespace ActorDist.Faults.Links;

/// <summary>Puts the link rules of one command into words. Every node gets all rules of a command, so all choose the same words.</summary>
internal static class LinkCommand
{
    private const int MaxListedRoutes = 4;

    /// <summary>The verb is partition, cut, slow or mend.</summary>
    public static (string Verb, string Text) Describe(IReadOnlyList<LinkFault> faults)
    {
        var parts = faults.GroupBy(fault => fault.Rule, fault => fault.Link).Select(links => Describe(links.Key, [.. links])).ToList();
        if (parts is [var only])
            return only;
        return (parts[0].Verb, string.Join("; ", parts.Select(part => $"{part.Verb}: {part.Text}")));
    }

    private static (string Verb, string Text) Describe(LinkRule rule, List<Link> links)
    {
        var routes = links.GroupBy(link => link.From, link => link.To, StringComparer.Ordinal)
            .GroupBy(Names, sender => sender.Key, StringComparer.Ordinal)
            .Select(senders => new Route(Names(senders), senders.Key, senders.Count()))
            .OrderBy(route => route.Senders).ThenBy(route => route.From, StringComparer.Ordinal)
            .ToList();
        var first = routes[0];
        var isMutual = routes is [_, var back] && (back.From, back.To) == (first.To, first.From);
        var isOneLink = links.Count == (isMutual ? 2 : 1);
        if (rule.IsCut && isMutual && !isOneLink)
            return ("partition", $"{first.From} {(first.Senders == 1 ? "is" : "are")} cut off from {first.To}");

        var subject = isOneLink ? "the link" : "the links";
        var text = $"{subject} {string.Join(" and ", routes.Select(route => $"from {route.From} to {route.To}"))}";
        if (isMutual)
            text = $"{subject} between {first.From} and {first.To}";
        else if (routes.Count > MaxListedRoutes)
            text = $"{links.Count} one-way links";

        if (rule.IsSlow)
            return ("slow", $"{text}, with{rule.ToString()["slow".Length..]}");
        return (rule.IsCut ? "cut" : "mend", text);
    }

    private static string Names(IEnumerable<string> names) =>
        string.Join(", ", names.OrderBy(name => name.Length).ThenBy(name => name, StringComparer.Ordinal));

    /// <summary>Nodes that have the same receivers.</summary>
    private sealed record Route(string From, string To, int Senders);
}
