using System.Collections.Concurrent;
using System.ComponentModel;
using System.Reflection;

namespace ActorDist.Simulation.Isolation;

/// <summary>Gives each simulated process its own static fields. Only generated code calls this class.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Statics
{
    private static readonly ConcurrentDictionary<nint, TypeStatics?> Types = [];

    /// <summary>The types to whose fields the thread may hold a reference.</summary>
    [ThreadStatic]
    private static List<TypeStatics>? Referenced;

    /// <summary>The assembly of the scenario. Its statics are shared, except on machines that run a program from it.</summary>
    internal static Assembly? Tests { get; set; }

    /// <summary>The types and assemblies whose statics the scenario has chosen to share.</summary>
    internal static List<object> Shared { get; } = [];

    /// <summary>Loads the calling process's values into the static fields of a type.</summary>
    public static void Enter(RuntimeTypeHandle type) => Of(type)?.Enter();

    /// <summary>Like <see cref="Enter"/>, for code that takes a field's address and may block before it uses it.</summary>
    public static void EnterByReference(RuntimeTypeHandle type)
    {
        if (Of(type) is not { } statics)
            return;
        statics.Enter();
        if (!(Referenced ??= []).Contains(statics))
            Referenced.Add(statics);
    }

    /// <summary>Other processes may have loaded their values while the calling thread was blocked.</summary>
    internal static void Resume() => Referenced?.ForEach(statics => statics.Reload());

    internal static void EndStep() => Referenced?.Clear();

    /// <summary>Runs the module initializers of an assembly, once per process.</summary>
    internal static void EnterModule(Assembly? assembly)
    {
        if (assembly?.GetType(StaticsRewriter.ModuleType) is { } module)
            Enter(module.TypeHandle);
    }

    private static TypeStatics? Of(RuntimeTypeHandle type) =>
        Types.GetOrAdd(type.Value, static (_, handle) => TypeStatics.Of(Type.GetTypeFromHandle(handle)!), type);
}
