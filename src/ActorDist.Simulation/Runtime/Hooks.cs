using System.Reflection;

namespace ActorDist.Simulation.Runtime;

/// <summary>Connects the hooks of this assembly to the slots that <see cref="Patcher"/> added to the framework.</summary>
internal static unsafe class Hooks
{
    public const string SlotsType = "SimulationSlots";
    public const string Setter = "SetSimulated";

    private static delegate*<bool, void> SetSimulated;

    public static IReadOnlyList<(HookAttribute Hook, MethodInfo Method)> All { get; } =
    [
        .. typeof(Hooks).Assembly.GetTypes()
            .SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Static))
            .SelectMany(method => method.GetCustomAttributes<HookAttribute>().Select(hook => (hook, method)))
            .OrderBy(each => each.hook.Target, StringComparer.Ordinal),
    ];

    /// <summary>Whether this process runs on the patched runtime.</summary>
    public static bool AreAvailable => typeof(object).Assembly.GetType(SlotsType) is not null;

    /// <summary>The guarded methods that threads outside the simulation have called.</summary>
    public static IReadOnlyList<string> OutsideCalls =>
        [.. All.Select(each => each.Hook).Where(hook => hook.Guarded && (bool)Slot(hook, GuardOf(hook)).GetValue(null)!).Select(hook => hook.Target)];

    public static string GuardOf(HookAttribute hook) => $"outside {hook.Target}";

    public static void Install()
    {
        SetSimulated = (delegate*<bool, void>)typeof(object).Assembly.GetType(SlotsType)!.GetMethod(Setter)!.MethodHandle.GetFunctionPointer();
        foreach (var (hook, method) in All)
            Slot(hook, hook.Target).SetValue(null, method.MethodHandle.GetFunctionPointer());
    }

    /// <summary>Turns the hooks on or off for the calling thread.</summary>
    public static void Enable(bool enabled) => SetSimulated(enabled);

    private static FieldInfo Slot(HookAttribute hook, string name) => Assembly.Load(hook.Assembly).GetType(SlotsType)!.GetField(name)!;
}
