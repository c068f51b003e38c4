using System.Globalization;

namespace ActorDist.Autoscale.Cloud;

/// <summary>
/// A label stored with each server in the cloud, so that a later owner of the group can recover the server's settings. The format is
/// <c>VERSION</c>, or <c>VERSION DRAINING-SECONDS ID:PORT ...</c> with load balancers.
/// </summary>
/// <param name="LaunchVersion">The version of the launch configuration, or 0 if the label has none.</param>
/// <param name="Balancing">The load balancer settings.</param>
internal sealed record ServerLabel(long LaunchVersion, LoadBalancing Balancing)
{
    /// <summary>Parses a label. Malformed parts fall back to their defaults.</summary>
    public static ServerLabel Parse(string text)
    {
        var words = text.Split(' ');
        if (!long.TryParse(words[0], NumberStyles.None, CultureInfo.InvariantCulture, out var version))
            return new ServerLabel(0, LoadBalancing.None);
        if (words.Length < 3 || !int.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var draining))
            return new ServerLabel(version, LoadBalancing.None);
        var balancers = new List<LoadBalancer>(words.Length - 2);
        foreach (var word in words.AsSpan(2))
        {
            var colon = word.IndexOf(':', StringComparison.Ordinal);
            if (colon < 0 || !int.TryParse(word.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port))
                return new ServerLabel(version, LoadBalancing.None);
            balancers.Add(new LoadBalancer(word[..colon], port));
        }

        return new ServerLabel(version, new LoadBalancing(balancers, draining));
    }

    /// <inheritdoc/>
    public override string ToString() => Balancing.Balancers.Count == 0
        ? LaunchVersion.ToString(CultureInfo.InvariantCulture)
        : string.Create(
            CultureInfo.InvariantCulture,
            $"{LaunchVersion} {Balancing.DrainingSeconds} {string.Join(' ', Balancing.Balancers.Select(balancer => $"{balancer.Id}:{balancer.Port}"))}");
}
