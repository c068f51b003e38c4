using System.Globalization;
using System.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Management.Commands;

namespace ActorDist.Cluster.Quorum.Palettes;

/// <summary>The arguments of <c>quorum resolve</c>: the siblings that its user saw, and the value that replaces them.</summary>
/// <param name="Context">The context of the user's get, or null if <paramref name="Dots"/> names the siblings.</param>
/// <param name="Dots">The dots that the user's get printed.</param>
/// <param name="Value">The new value, or null if a sibling is picked.</param>
/// <param name="Pick">The dot or the number of the sibling to keep.</param>
internal sealed record Resolution(ContextToken? Context, IReadOnlySet<string> Dots, string? Value, string? Pick)
{
    /// <exception cref="CommandRefusedException">The arguments do not name the siblings and one value.</exception>
    public static Resolution Of(CommandArguments arguments, ContextToken? context)
    {
        var value = arguments.ArgumentValue("value");
        var pick = arguments.ArgumentValue("pick");
        if (value is null == pick is null)
            throw new CommandRefusedException("resolve needs either --value or --pick, to choose the value that replaces the siblings");

        var seen = arguments.ArgumentValue("seen");
        if (context is null == seen is null)
        {
            throw new CommandRefusedException(
                "resolve needs either --seen with the dots that quorum get printed, such as n1:1,n2:1, or --context with its context");
        }

        var dots = (seen ?? "").Split(',', StringSplitOptions.TrimEntries).ToHashSet(StringComparer.Ordinal);
        if (context is null && pick is not null && !dots.Contains(pick))
            throw new CommandRefusedException($"with --seen, --pick must be one of its dots; it is '{pick}'");
        return new Resolution(context, dots, value, pick);
    }

    /// <summary>Whether a get returned exactly the siblings that the user saw. The same context implies the same order.</summary>
    public bool HasSeen(QuorumOutcome current, ReplicaRing ring)
    {
        if (Context is not null)
            return Context == current.Context;
        return current.Siblings.All(sibling => sibling.Dot is not null)
            && Dots.SetEquals(current.Siblings.Select(sibling => ClockText.Of(sibling.Dot!.Value, current.Clock, ring)));
    }

    /// <summary>The value to write, or null if the picked sibling does not exist.</summary>
    public ReadOnlyMemory<byte>? ValueFrom(QuorumOutcome current, ReplicaRing ring)
    {
        if (Value is not null)
            return Encoding.UTF8.GetBytes(Value);

        foreach (var (index, sibling) in current.Siblings.Index())
        {
            var number = (index + 1).ToString(CultureInfo.InvariantCulture);
            var dot = sibling.Dot is { } own ? ClockText.Of(own, current.Clock, ring) : null;
            if (string.Equals(Pick, number, StringComparison.Ordinal) || string.Equals(Pick, dot, StringComparison.Ordinal))
                return sibling.Content.Value;
        }

        return null;
    }
}
