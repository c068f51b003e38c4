using System.Collections.Concurrent;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Palettes;

/// <summary>Creates the groups of one <c>autoscale load</c>, so that the local cloud starts no process for their servers.</summary>
internal sealed class LoadGroups(GroupNames names)
{
    /// <summary>The local cloud looks for this metadata key. Without a flavor and an image, no other cloud creates a server.</summary>
    private static readonly byte[] Launch =
        """{"type":"launch_server","args":{"server":{"metadata":{"actordist-ledger-only":"true"}}}}"""u8.ToArray();

    private readonly ConcurrentDictionary<string, Lazy<Task<string?>>> _creations = new(StringComparer.Ordinal);

    /// <summary>Returns the error, or null once the group exists. After a failure, the next call tries again.</summary>
    public async Task<string?> PrepareAsync(string name)
    {
        var creation = _creations.GetOrAdd(name, group => new Lazy<Task<string?>>(() => CreateAsync(group)));
        var error = await creation.Value;
        if (error is not null)
            _creations.TryRemove(KeyValuePair.Create(name, creation));
        return error;
    }

    private async Task<string?> CreateAsync(string name)
    {
        try
        {
            return await names.CreateIfMissingAsync(name, Launch);
        }
        catch (Exception e) when (e is QuorumUnavailableException or AmbiguousNameException)
        {
            return e.Message;
        }
    }
}
