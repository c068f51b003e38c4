using System.Text;

namespace ActorDist.Cluster.Crdts.Types;

/// <summary>Assigns set elements to parts, using FNV-1a over UTF-8. It must never change, because the parts are stored on disk.</summary>
internal static class ElementHash
{
    private const uint Basis = 0x811C9DC5;
    private const uint Prime = 0x01000193;

    public static uint Of(string element)
    {
        var hash = Basis;
        foreach (var value in Encoding.UTF8.GetBytes(element))
            hash = (hash ^ value) * Prime;
        return hash;
    }
}
