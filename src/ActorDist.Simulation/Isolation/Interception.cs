using System.ComponentModel;

namespace ActorDist.Simulation.Isolation;

/// <summary>Lets the simulator answer calls to a library in place of the library. Only generated code calls this class.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Interception
{
    /// <summary>Gets the arguments of <see cref="Answer"/>.</summary>
    internal static Func<string, object, object?[], object?>? Handler { get; set; }

    /// <summary>Returns the result of a method call, or null to let the library's own code run.</summary>
    public static object? Answer(string method, object instance, object?[] arguments) => Handler?.Invoke(method, instance, arguments);
}
