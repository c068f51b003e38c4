using System.Globalization;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>
/// Selects the session group in which this node opens sessions. Each incarnation has its own groups, and starts a new one when the current
/// one is full.
/// </summary>
internal sealed class SessionGroups(string node, long incarnation)
{
    private int _number = 1;

    /// <summary>The current group, which is not known to be full.</summary>
    public string Current => string.Create(CultureInfo.InvariantCulture, $"{node}-{incarnation}-{Volatile.Read(ref _number)}");

    /// <summary>Moves on from a full group.</summary>
    public void Leave(string group)
    {
        var number = Volatile.Read(ref _number);
        if (string.Equals(group, Current, StringComparison.Ordinal))
            Interlocked.CompareExchange(ref _number, number + 1, number);
    }
}
