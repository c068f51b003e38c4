using System.ComponentModel;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Isolation;

/// <summary>
/// Gives each simulated process its own hash codes for strings, as .NET gives each real one. Only generated code calls this class.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StringHashes
{
    /// <summary>It must stay off if the scenario shares objects with the programs, because a hash table would work in only one.</summary>
    internal static bool DifferByProcess { get; set; }

    /// <summary>Changes a hash code that .NET has derived from its random seed.</summary>
    public static int Vary(int hash)
    {
        if (!DifferByProcess || !Scheduler.IsSimulatedThread)
            return hash;

        var process = (ulong)Scheduler.Current.Id << 32;
        return (int)SplitMix.Mix(process | (uint)hash);
    }

    /// <summary>Replaces <see cref="object.GetHashCode"/>.</summary>
    public static int OfObject(object instance) => instance is string ? Vary(instance.GetHashCode()) : instance.GetHashCode();

    /// <summary>Replaces the method of a comparer. A comparer that is not .NET's own may be stable, so its result stays.</summary>
    public static int OfComparer(IEqualityComparer<string> comparer, string text)
    {
        var hash = comparer.GetHashCode(text);
        var isRandomized = text is not null && comparer.GetType().Assembly == typeof(string).Assembly;
        return isRandomized ? Vary(hash) : hash;
    }
}
