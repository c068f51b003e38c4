using System.Collections.Immutable;
using ActorDist.Cluster.Faults.Table;

namespace ActorDist.Faults.Tested;

/// <summary>Which node of a test listens at which address. Thread-safe.</summary>
internal sealed class TestedNames : INodeNames
{
    private ImmutableSortedDictionary<string, string> _addresses = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
    private long _version;

    /// <inheritdoc/>
    public long Version => Volatile.Read(ref _version);

    /// <inheritdoc/>
    public IEnumerable<(string Name, string Address)> Addresses => Volatile.Read(ref _addresses).Select(node => (node.Key, node.Value));

    /// <summary>Records a node's address.</summary>
    public void Put(string name, string address)
    {
        ImmutableInterlocked.Update(ref _addresses, addresses => addresses.SetItem(name, address));
        Interlocked.Increment(ref _version);
    }
}
