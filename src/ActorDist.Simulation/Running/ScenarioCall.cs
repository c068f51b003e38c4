using System.Reflection;
using System.Text.Json;

namespace ActorDist.Simulation.Running;

/// <summary>A method and its argument, in a form that another process can call.</summary>
internal sealed record ScenarioCall(string Class, string Signature, string? Argument)
{
    private const BindingFlags Instance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static JsonSerializerOptions Json { get; } = new() { IncludeFields = true };

    public static ScenarioCall Of(Delegate scenario, string? argument) =>
        scenario is { HasSingleTarget: true, Method: { IsGenericMethod: false, DeclaringType: { } type } }
        && (scenario.Target is null || (type.Name is ['<', ..] && type.GetFields(Instance) is []))
            ? new ScenarioCall(type.AssemblyQualifiedName!, $"{scenario.Method}", argument)
            : throw new ArgumentException(
                "The scenario runs in another process, so it must be a non-generic static method or a lambda that captures nothing. "
                + "To pass values, call RunAsync(scenario, argument).",
                nameof(scenario));

    public Task InvokeAsync()
    {
        var type = Type.GetType(Class, throwOnError: true)!;
        var method = type.GetMethods(Instance | BindingFlags.Static | BindingFlags.DeclaredOnly)
            .Single(each => string.Equals($"{each}", Signature, StringComparison.Ordinal));
        object?[] arguments = Argument is null ? [] : [JsonSerializer.Deserialize(Argument, method.GetParameters()[0].ParameterType, Json)];
        var target = method.IsStatic ? null : Activator.CreateInstance(type);
        return (Task)method.Invoke(target, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null)!;
    }
}
