using System.Security.Cryptography;
using System.Text;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// The names that a group gave up. While two groups swap names, one name briefly belongs to neither, and a request for it must not create a
/// third group. Hashes keep the field within the space that <see cref="GroupLimits"/> leaves.
/// </summary>
internal static class FormerNames
{
    private const int MaxNames = 8;
    private const int HashBytes = 8;

    public static bool HasFormerNames(this GroupState group) => group.Added.Has(AddedField.FormerNames);

    public static bool WasNamed(this GroupState group, string name) =>
        group.HasFormerNames() && group.Added[AddedField.FormerNames].Span.IndexOf(Hash(name)) >= 0;

    /// <summary>The group's added fields after a command that may rename it.</summary>
    public static AddedFields After(GroupState group, GroupCommand.Configure command)
    {
        var (name, earlier) = (group.Configuration.Name, group.Added[AddedField.FormerNames]);
        return command.Added.Has(AddedField.KeepsFormerName) && !string.Equals(name, command.Configuration.Name, StringComparison.Ordinal)
            ? group.Added.With(AddedField.FormerNames, Prepend(name, earlier.ToArray()))
            : group.Added;
    }

    private static byte[] Prepend(string name, byte[] hashes) =>
        [.. hashes.Chunk(HashBytes).Prepend(Hash(name)).DistinctBy(BitsOf).Take(MaxNames).SelectMany(hash => hash)];

    private static long BitsOf(byte[] hash) => BitConverter.ToInt64(hash);

    private static byte[] Hash(string name) => SHA256.HashData(Encoding.UTF8.GetBytes(name))[..HashBytes];
}
