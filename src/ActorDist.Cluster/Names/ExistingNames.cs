using System.Text;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Cluster.Names;

/// <summary>Lists the names of existing registers, locks, nodes and other objects, for Tab completion and searching.</summary>
internal sealed class ExistingNames
{
    /// <summary>The kind for full keys of the form kind/name, such as <c>lock/deploy</c> and <c>register/color</c>.</summary>
    public const string AnyKey = "key";

    /// <summary>The order of keys on disk. It differs from the ordinal order above U+FFFF.</summary>
    private static readonly Comparer<string> ByteOrder =
        Comparer<string>.Create((left, right) => Encoding.UTF8.GetBytes(left).AsSpan().SequenceCompareTo(Encoding.UTF8.GetBytes(right)));

    private readonly Dictionary<string, NameLister> _listers = new(StringComparer.Ordinal);
    private readonly KeyNames _keys;

    /// <summary>Creates the name index.</summary>
    /// <param name="keys">Lists registers and recipes.</param>
    /// <param name="nodes">Lists members.</param>
    /// <param name="crdts">Lists CRDTs.</param>
    /// <param name="system">Provides the shard regions.</param>
    /// <param name="more">The application's additional listers, by kind.</param>
    public ExistingNames(KeyNames keys, NodeDirectory nodes, ICrdts crdts, ActorSystem system, params IEnumerable<KeyValuePair<string, NameLister>> more)
    {
        _keys = keys;
        foreach (var kind in KeyNames.Kinds)
            _listers[kind] = (_, begins, limit) => keys.ListAsync(kind, begins, limit);
        _listers[AnyKey] = AnyKeyAsync;
        _listers["node"] = (_, _, _) => Listed(nodes.Nodes.Select(node => node.Name));
        _listers["address"] = (_, _, _) => Listed(nodes.Nodes.Select(node => Address.Parse(node.Address)).Select(address => $"{address.Host}:{address.Port}"));
        _listers["region"] = (_, _, _) => Listed(ClusterSharding.Get(system).ShardTypeNames);
        _listers["crdt"] = async (_, _, _) => [.. (await crdts.ListAsync(default)).Select(name => name.Name)];
        foreach (var (kind, lister) in more)
            _listers[kind] = lister;
    }

    /// <summary>Continues a list after a name. Fewer names than the limit means that there are no more.</summary>
    internal async Task<IReadOnlyList<string>> ListAsync(string kind, string begins, string after, int limit)
    {
        var colon = kind.IndexOf(':', StringComparison.Ordinal);
        var (what, owner) = colon < 0 ? (kind, "") : (kind[..colon], kind[(colon + 1)..]);
        if (!_listers.TryGetValue(what, out var lister))
            throw new FormatException($"there are no names of the kind '{what}'; kinds: {string.Join(", ", _listers.Keys.Order(StringComparer.Ordinal))}");
        if (after.Length > 0 && KeyNames.Kinds.Contains(what, StringComparer.Ordinal))
            return await _keys.ListAsync(what, begins, after, limit);

        // A lister always starts at the first name, so it is asked for more until the page is full or it has no more.
        for (var asked = limit; ; asked *= 4)
        {
            var names = await lister(owner, begins, asked);
            string[] page =
            [
                .. names.Where(name => name.StartsWith(begins, StringComparison.Ordinal) && ByteOrder.Compare(name, after) > 0)
                    .Distinct(StringComparer.Ordinal).Order(ByteOrder).Take(limit),
            ];
            if (page.Length >= limit || names.Count != asked)
                return page;
        }
    }

    private static Task<IReadOnlyList<string>> Listed(IEnumerable<string> names) => Task.FromResult<IReadOnlyList<string>>([.. names]);

    private async Task<IReadOnlyList<string>> AnyKeyAsync(string owner, string begins, int limit)
    {
        var slash = begins.IndexOf('/', StringComparison.Ordinal);
        return slash < 0 ? [.. KeyNames.Kinds.Select(kind => $"{kind}/")]
            : !KeyNames.Kinds.Contains(begins[..slash], StringComparer.Ordinal) ? []
            : [.. (await _keys.ListAsync(begins[..slash], begins[(slash + 1)..], limit)).Select(name => $"{begins[..slash]}/{name}")];
    }
}

/// <summary>Lists names of one kind. It may return names without the prefix, because the caller filters them.</summary>
/// <param name="owner">The scope in a kind such as <c>policy:acme/web</c>, otherwise empty.</param>
/// <param name="begins">The requested prefix.</param>
/// <param name="limit">The maximum number of names that the caller uses.</param>
internal delegate Task<IReadOnlyList<string>> NameLister(string owner, string begins, int limit);
