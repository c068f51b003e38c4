using System.Globalization;

namespace ActorDist.Autoscale.Cloud;

/// <summary>Names the cluster that owns a server.</summary>
/// <param name="Cluster">The cluster's ID.</param>
/// <param name="First">The first cluster that owned the server's group.</param>
/// <param name="Takeovers">How often the group has moved to another cluster.</param>
internal sealed record OwnerMark(string Cluster, string First, int Takeovers = 0)
{
    /// <summary>Reads <c>CLUSTER</c> or <c>CLUSTER FIRST TAKEOVERS</c>. Returns null for an absent or empty text.</summary>
    public static OwnerMark? Parse(string? text)
    {
        if (string.IsNullOrEmpty(text))
            return null;
        if (text.Split(' ') is [var cluster, var first, var count] && int.TryParse(count, CultureInfo.InvariantCulture, out var takeovers))
            return new OwnerMark(cluster, first, takeovers);
        return new OwnerMark(text, text);
    }

    public bool IsOf(string? cluster) => string.Equals(Cluster, cluster, StringComparison.Ordinal);

    public override string ToString() =>
        Takeovers == 0 ? Cluster : string.Create(CultureInfo.InvariantCulture, $"{Cluster} {First} {Takeovers}");
}
