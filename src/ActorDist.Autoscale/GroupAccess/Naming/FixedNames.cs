using System.Collections.Concurrent;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>
/// Remembers the names of groups that were never renamed, so that a search need not read those groups again. A rename first marks its
/// group for good. A name without a mark is therefore current, even if the renaming node crashes or its command arrives late.
/// </summary>
internal sealed class FixedNames(IConsensus consensus, GroupReads reads)
{
    private const int MaxNames = 200_000;

    /// <summary>Up to this many groups are read in one round trip, so listing the marks first would save nothing.</summary>
    private const int FewGroups = 32;

    private readonly ConcurrentDictionary<string, string> _names = new(StringComparer.Ordinal);

    /// <summary>Reads a group from a quorum, and remembers its name.</summary>
    public async Task<GroupState?> ReadAsync(string group)
    {
        var state = await reads.ReadAsync(group);
        if (state is null || state.Status is GroupStatus.Deleting || state.HasFormerNames())
        {
            _names.TryRemove(group, out _);
            return state;
        }

        if (!_names.ContainsKey(group) && _names.Count >= MaxNames)
            _names.Clear();
        _names[group] = state.Configuration.Name;
        return state;
    }

    /// <summary>The names of those groups that need not be read. Such a group may have been deleted since.</summary>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public async Task<Dictionary<string, string>> KnownAsync(IReadOnlyCollection<string> groups)
    {
        var known = new Dictionary<string, string>(StringComparer.Ordinal);
        if (groups.Count <= FewGroups || _names.IsEmpty)
            return known;

        var marked = await reads.ListAllAsync(RenameMarkStateMachine.KindName);
        known.EnsureCapacity(groups.Count);
        foreach (var group in groups)
        {
            if (_names.TryGetValue(group, out var name))
                known[group] = name;
        }

        foreach (var group in marked)
            known.Remove(group);
        return known;
    }

    /// <summary>Call before a command that sets a group's name. Returns why the command must not be sent, or null.</summary>
    public async Task<string?> PrepareAsync(string group, string name)
    {
        try
        {
            // If another rename overtakes this read, that one marks the group.
            if (await reads.ReadAsync(group) is not { } state || string.Equals(state.Configuration.Name, name, StringComparison.Ordinal))
                return null;
        }
        catch (QuorumUnavailableException e)
        {
            return e.Message;
        }

        var key = new RegisterKey(RenameMarkStateMachine.KindName, group);
        var outcome = (await consensus.ExecuteAsync(key, RenameMarkStateMachine.Mark, default)).Outcome;
        return outcome.Kind is OutcomeKind.Done ? null : $"The group was not renamed: {outcome.Reason}";
    }
}
